# Completes verbs, options, metrics, factors and the levels of a recording. It asks the installed programs for them.
# shellcheck shell=bash disable=SC2207 # words without spaces

# _rejoin_levels FACTOR: prints the levels that the recording on the command line has, from the first column of the CSV.
# A quoted level holds a comma or a quote, which --where would need escaped, so it is left out.
_rejoin_levels() {
    local word
    for word in "${COMP_WORDS[@]:2}"; do
        [[ -f $word ]] || continue
        rejoin summary "$word" --by "$1" --include-warmup --format csv 2> /dev/null |
            awk -F , 'NR > 1 && !/^"/ && !seen[$1]++ { print $1 }'
        return
    done
}

_rejoin() {
    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]} verb=${COMP_WORDS[1]}
    local factors="size fault target study cluster product version" words
    COMPREPLY=()
    if ((COMP_CWORD == 1)) || { ((COMP_CWORD == 2)) && [[ $verb == help ]]; }; then
        words="$(rejoin | sed -n 's/^  \([a-z]*\)  .*/\1/p') $( ((COMP_CWORD == 1)) && echo help || echo plan credentials selection)"
    elif [[ $verb == help && $before == plan ]]; then
        words="$(rejoin help plan | sed -n 's/^    \([a-z]\{1,\}\)  .*/\1/p') all"
    elif [[ $word == = ]]; then # bash parts words at =
        word=''
        words=$(_rejoin_levels "$before")
    elif [[ $before == = ]]; then
        words=$(_rejoin_levels "${COMP_WORDS[COMP_CWORD - 2]}")
    elif [[ $before == --where && $word == *=* ]]; then # zsh does not part them
        words=$(_rejoin_levels "${word%%=*}" | sed "s|^|${word%%=*}=|")
    elif [[ $before == --metric ]]; then
        words=$(rejoin help selection | sed -n 's/^  \([a-z_]\{1,\}\)  .*/\1/p')
    elif [[ $before == --by ]]; then
        words=$factors
    elif [[ $before == --where ]]; then
        compopt -o nospace 2> /dev/null || true
        words=${factors// /= }=
    elif [[ $word == -* ]]; then
        words=$(rejoin help "$verb" 2> /dev/null)
        [[ $words != *'help credentials'* ]] || words+=$'\n'$(rejoin help credentials)
        words=$(grep -oE '^ +(-[a-z], )?--[a-z-]+' <<< "$words" | grep -oE -- '--[a-z-]+')
    else
        COMPREPLY=($(compgen -f -- "$word"))
        return
    fi
    COMPREPLY=($(compgen -W "$words" -- "$word"))
}

complete -o filenames -F _rejoin rejoin

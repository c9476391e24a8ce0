# embed.awk: turns data/plans/README.md into plan_doc (collector/plan/plan.h), as plain text for a terminal of 80 columns.
# It knows only the Markdown of that page: headings, paragraphs, lists, links, indented examples and tables of keys.
# The first table is the index. A topic begins at the heading that it links to, and lasts until the next topic.

function put(line) {
    if (line == "" && last_line == "")
        return
    last_line = line
    gsub(/\\/, "\\\\&", line)
    gsub(/"/, "\\\"", line)
    gsub(/\?\?/, "?\\?", line) # no trigraphs
    print "\t\"" line "\\n\""
}

# A link becomes its text, followed by the page or topic that it leads to.
# Code is put in quotes, unless it is the whole text.
function plain(text,    label, page) {
    while (match(text, /\[[^][]*\]\([^)]*\)/)) {
        label = page = substr(text, RSTART + 1, RLENGTH - 2)
        sub(/\]\(.*/, "", label)
        sub(/.*\]\((\.\.\/)*/, "", page)
        if (page in topic_at)
            page = "rejoin help plan " topic_at[page]
        sub(/#.*/, "", page)
        text = substr(text, 1, RSTART - 1) label (page == "" ? "" : " (" page ")") substr(text, RSTART + RLENGTH)
    }
    if (text ~ /^`[^`]*`$/)
        gsub(/`/, "", text)
    gsub(/`/, "'", text)
    return text
}

# Prints text in lines of at most 80 columns. The first line begins with prefix, and the others are aligned with it.
function fill(prefix, text,    words, n, i, line) {
    n = split(plain(text), words, " ")
    line = prefix words[1]
    gsub(/./, " ", prefix)
    for (i = 2; i <= n; i++) {
        if (length(line " " words[i]) <= 80) {
            line = line " " words[i]
        } else {
            put(line)
            line = prefix words[i]
        }
    }
    put(line)
}

function end_paragraph() {
    if (paragraph ~ /^ \* /)
        fill("  - ", substr(paragraph, 4))
    else if (paragraph != "")
        fill("  ", paragraph)
    paragraph = ""
}

function anchor_of(heading) {
    gsub(/[^A-Za-z0-9 -]/, "", heading)
    gsub(/ /, "-", heading)
    return "#" tolower(heading)
}

function end_topic() {
    print "\t, \"" keys "\"},"
    keys = ""
}

BEGIN { print "#include \"collector/plan/plan.h\"\n\nconst struct plan_doc_topic plan_doc[] = {\n{\"index\"," }
/^(\* |$)/ { end_paragraph() }
/^#/ {
    sub(/^#+ /, "")
    if (anchor_of($0) in topic_at) {
        end_topic()
        print "{\"" topic_at[anchor_of($0)] "\","
    }
    put(toupper($0))
    next
}
/^$/ { put(""); next }
/^    / { put($0); next }
/^\| \[/ {
    split($0, cell, /\| \[|\]\(|\) \| | \|$/)
    topic_at[cell[3]] = cell[2]
    fill(sprintf("    %-13s", cell[2]), cell[4])
}
/^\| `/ {
    split($0, cell, / *\| */)
    keys = keys "." plain(cell[2]) ". "
    put("  " plain(cell[2]))
    fill("      ", cell[3])
    fill("      values:  ", cell[4])
    if (cell[5] != "")
        fill(cell[5] ~ /required/ ? "      " : "      default: ", cell[5])
    put("")
}
/^\|/ { next }
{ paragraph = paragraph " " $0 }
END { end_paragraph(); end_topic(); print "{0}};" }

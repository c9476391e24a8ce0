# embed.awk: turns the script for auditors into C, byte for byte.
#
#   awk -f report/archive/embed.awk report/archive/audit.py

BEGIN {
    print "/* Made by report/archive/embed.awk: change report/archive/audit.py instead. */"
    print "#include \"report/archive/archive.h\"\n\nconst char archive_script[] ="
}

{
    gsub(/[\\"?]/, "\\\\&") # An escaped ? cannot begin a trigraph.
    print "\t\"" $0 "\\n\""
}

END { print "\t\"\";" }

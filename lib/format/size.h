/* size: a number of bytes as people read it, in decimal units: "48 MB", "1.5 GB", "240 GB". */
#ifndef REJOIN_LIB_FORMAT_SIZE_H
#define REJOIN_LIB_FORMAT_SIZE_H

/* As an argument, size_text(bytes).s is valid until the call returns. */
struct size_text {
	char s[32];
};

struct size_text size_text(double bytes);
/* For an amount that must be enough, such as the space to free. */
struct size_text size_text_rounded_up(double bytes);

#endif

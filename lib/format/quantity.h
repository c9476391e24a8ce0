/* quantity: sizes and long times with their units, as people read them. */
#ifndef REJOIN_LIB_FORMAT_QUANTITY_H
#define REJOIN_LIB_FORMAT_QUANTITY_H

#include <stdint.h>

/* As an argument, quantity_size(bytes).s is valid until the call returns. */
struct quantity {
	char s[32];
};

/* The units are decimal: "48 MB", "1.5 GB", "240 GB". */
struct quantity quantity_size(double bytes);
/* For an amount that must be enough, such as the space to free. */
struct quantity quantity_size_rounded_up(double bytes);

/* The exact time, in the largest unit that divides it: "0.5 s", "90 s", "30 min", "1 h". */
struct quantity quantity_time(int64_t us);
/* For a lower bound: "75 s", "40 min", "6.5 h". */
struct quantity quantity_time_rounded_down(double seconds);

#endif

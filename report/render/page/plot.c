/* The frame of every chart. */
#include "report/render/page/impl.h"

void page_plot(struct page *page, double height, const char *name, const char *text)
{
	size_t id = ++page->n_ids;

	html_add(page->out,
		 "<figure class=\"plot\"><figcaption>%s</figcaption>"
		 "<svg role=\"img\" viewBox=\"0 0 %d %.0f\" aria-labelledby=\"x%zu-t\" "
		 "aria-describedby=\"x%zu-d\"><title id=\"x%zu-t\">%s</title>"
		 "<desc id=\"x%zu-d\">%s</desc>\n",
		 name, SVG_WIDTH, height, id, id, id, name, id, text);
}

void page_plot_end(struct page *page)
{
	html_add(page->out, "</svg>\n</figure>\n");
}

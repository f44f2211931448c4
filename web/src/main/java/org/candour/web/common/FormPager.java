package org.candour.web.common;

import org.candour.application.common.lists.ListRows;

/**
 * Paging by form buttons, for search results: a link would put the search text in the URL.
 *
 * @param shown for example "26 to 30 of 30"
 * @param previous the number of the previous page; 0 for none
 * @param next the number of the next page; 0 for none
 */
public record FormPager(String shown, int previous, int next) {
  /** For a page of results. From past the end, "previous" leads to the last page. */
  public static FormPager of(ListRows.Page<?> page) {
    return new FormPager(
        Pager.of(page, "").shown(),
        Math.min(page.number() - 1, page.pages()),
        page.number() < page.pages() ? page.number() + 1 : 0);
  }
}

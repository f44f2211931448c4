package org.candour.web.common;

import java.util.List;
import java.util.stream.IntStream;
import org.candour.application.common.lists.ListRows;

/**
 * Pagination links below a list: the first page, the last page and those next to the current one.
 *
 * @param shown the displayed row range and total, as text
 */
public record Pager(String shown, List<PageLink> stops, String previous, String next) {
  private static final int AROUND = 2;

  /** A link to one page, or an ellipsis if {@code href} is empty. */
  public record PageLink(String label, String href, boolean current) {}

  /** Builds the links for a page of rows. The page number is appended to {@code address}. */
  public static Pager of(ListRows.Page<?> page, String address) {
    int pages = page.pages();
    List<PageLink> stops =
        IntStream.rangeClosed(1, pages)
            .filter(n -> near(n, page.number(), pages) || edgeOfGap(n, page.number(), pages))
            .mapToObj(n -> pageLink(n, page.number(), pages, address))
            .toList();
    return new Pager(
        shown(page),
        pages > 1 ? stops : List.of(),
        page.number() > 1 ? address + (page.number() - 1) : "",
        page.number() < pages ? address + (page.number() + 1) : "");
  }

  private static boolean near(int n, int current, int pages) {
    return n == 1 || n == pages || Math.abs(n - current) < AROUND;
  }

  private static boolean edgeOfGap(int n, int current, int pages) {
    return Math.abs(n - current) == AROUND && !near(n, current, pages);
  }

  private static PageLink pageLink(int n, int current, int pages, String address) {
    return near(n, current, pages)
        ? new PageLink(Integer.toString(n), address + n, n == current)
        : new PageLink("⋯", "", false);
  }

  private static String shown(ListRows.Page<?> page) {
    if (page.rows().isEmpty()) {
      return "";
    }
    long first = (page.number() - 1L) * page.size() + 1;
    return first
        + " to "
        + (first + page.rows().size() - 1)
        + (page.more() ? " of more than " : " of ")
        + page.total();
  }
}

package org.candour.web.common;

import java.util.List;
import java.util.stream.Stream;

/** The scrutineer's menu, whose pages each cover all of their partnerships. */
public final class ScrutineerMenu {
  public static final String HOME = "/scrutiny/home";
  public static final String AUDITS = "/scrutiny/audits";
  public static final String COMPARE = "/scrutiny";
  public static final String RECOMMENDATIONS = "/scrutiny/recommendations";
  public static final String DIARY = "/scrutiny/diary";

  private ScrutineerMenu() {}

  /** Returns the menu, marking the item with this URL. */
  public static List<Link> links(String current) {
    return Stream.of(
            Link.to("Home", HOME),
            Link.to("Audits", AUDITS),
            Link.to("Compare", COMPARE),
            Link.to("Recommendations", RECOMMENDATIONS),
            Link.to("Diary", DIARY))
        .map(link -> new Link(link.text(), link.href(), link.href().equals(current)))
        .toList();
  }
}

package org.candour.deploy.journey;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** A page as someone without JavaScript sees it. Their typing changes its fields. */
record Page(URI url, int status, Document html) {
  private static final String GREEN =
      ".govuk-button:not(.govuk-button--secondary, .govuk-button--warning, .govuk-button--inverse)";

  Element main() {
    return Objects.requireNonNullElse(html.selectFirst("main"), html.body());
  }

  /** Returns the elements in the main part that match, unless they are hidden or folded away. */
  List<Element> shown(String selector) {
    return main().select(selector).stream().filter(Page::isShown).toList();
  }

  static boolean isShown(Element element) {
    return !element.is("[disabled], [aria-hidden=true]")
        && element.closest("[hidden], details:not([open]), template") == null;
  }

  /** Returns the green buttons, and the links that look like them. */
  List<Element> greenButtons() {
    return shown(GREEN);
  }

  /** Returns the first link, in the menus too, whose words begin with these. */
  Optional<Element> link(String words) {
    return html.select("a[href]").stream()
        .filter(link -> isShown(link) && link.text().startsWith(words))
        .findFirst();
  }

  boolean hasErrors() {
    return html.selectFirst(".govuk-error-summary") != null;
  }

  String errors() {
    return html.select(".govuk-error-summary").text();
  }

  /** Returns the headings, which say whose case or item the page is about. */
  String headings() {
    return main().select("h1, h2, [class*=govuk-caption]").text();
  }

  String heading() {
    return main().select("h1").text();
  }

  boolean isAt(URI other) {
    return url.getPath().equals(other.getPath()) && query(url).equals(query(other));
  }

  boolean isWithin(URI other) {
    return url.getPath().startsWith(other.getPath());
  }

  /** Leaves out the part that only says what has just been done. */
  private static String query(URI url) {
    return Objects.requireNonNullElse(url.getQuery(), "").replaceAll("&?done=[^&]*&?", "");
  }

  /** Describes the page and its controls, for a failure's message. */
  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(
            status + " " + url + "\n  " + (html.selectFirst("main") == null ? "" : main().text()));
    for (Element form : shown("form")) {
      text.append("\n  Form: ").append(new Form(form).questions());
    }
    return text
        + "\n  Buttons: "
        + shown("button, .govuk-button").stream().map(Element::text).toList();
  }

  /** Opens the folded parts that have a button, and whose summaries begin with these words. */
  void unfold(String words) {
    main().select("details:has(button)").stream()
        .filter(part -> part.select("> summary").text().startsWith(words))
        .forEach(part -> part.attr("open", true));
  }

  /** Whether it says that something has been done. */
  boolean confirms() {
    return html.selectFirst(".govuk-notification-banner--success") != null;
  }
}

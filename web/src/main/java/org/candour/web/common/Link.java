package org.candour.web.common;

/** A link to a page of this service. */
public record Link(String text, String href, boolean active) {
  /** Creates a link that is not marked as the current page. */
  public static Link to(String text, String href) {
    return new Link(text, href, false);
  }
}

package org.candour.web.common.help;

import java.util.List;
import org.candour.application.common.search.SectionIndex;
import org.candour.web.common.Link;

/**
 * The text from one heading of the user guide to the next.
 *
 * @param title the title of its page, which is also the heading of the page's first section
 * @param level the heading's level, from 1
 * @param passages its paragraphs, list items and table rows, as plain text
 */
record HelpSection(String title, String heading, String anchor, int level, List<String> passages)
    implements SectionIndex.Section {
  @Override
  public String text() {
    return String.join("\n", passages);
  }

  /** Returns a link to the section from the page at this address, or from its own if empty. */
  Link link(String pageUrl) {
    return Link.to(heading, pageUrl + "#" + anchor);
  }
}

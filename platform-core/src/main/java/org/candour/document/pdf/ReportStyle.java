package org.candour.document.pdf;

import java.util.List;
import java.util.Optional;

/**
 * Sets a paper in the style of the reports that a board reads.
 *
 * @param subtitle follows the title, such as the period covered; may be empty
 * @param footer shown beside the number of each page
 * @param cover without one, the title heads the first page and chapters run on
 */
public record ReportStyle(String subtitle, String footer, Optional<Cover> cover) {

  /**
   * What a cover shows besides the letterhead's name and logo, the title and the subtitle.
   *
   * @param notes the lines at its foot, such as the dates covered and whom to contact
   */
  public record Cover(String strapline, List<String> partners, List<String> notes) {
    public Cover {
      partners = List.copyOf(partners);
      notes = List.copyOf(notes);
    }
  }
}

package org.candour.document.pdf;

import java.util.List;

/**
 * A paper that the service generates, such as minutes or a letter.
 *
 * @param title its heading, also used as the file name
 * @param marking the protective marking, shown on every page
 */
public record GeneratedPaper(String title, String marking, List<Passage> says) {
  public GeneratedPaper {
    says = List.copyOf(says);
  }
}

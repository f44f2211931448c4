package org.candour.document.read.text;

import java.util.List;
import java.util.Optional;

/**
 * What text takes from the page, shape, cell or paragraph around it.
 *
 * @param room the height in points that is left for it to be seen in
 * @param covered whether a shape may be in front of it
 * @param prompt whether it is in a content control that has not been filled in
 */
record DocxPlace(
    List<DocxNode> tableStyles, int paper, double room, boolean covered, boolean prompt) {
  static DocxPlace page(int paper) {
    return new DocxPlace(List.of(), paper, Double.POSITIVE_INFINITY, false, false);
  }

  DocxPlace styled(List<DocxNode> styles) {
    return new DocxPlace(styles, paper, room, covered, prompt);
  }

  DocxPlace on(Optional<Integer> colour) {
    return new DocxPlace(tableStyles, colour.orElse(paper), room, covered, prompt);
  }

  DocxPlace within(double height) {
    return new DocxPlace(tableStyles, paper, Math.min(room, height), covered, prompt);
  }

  DocxPlace coveredIf(boolean behindShape) {
    return new DocxPlace(tableStyles, paper, room, covered || behindShape, prompt);
  }

  DocxPlace prompting() {
    return new DocxPlace(tableStyles, paper, room, covered, true);
  }
}

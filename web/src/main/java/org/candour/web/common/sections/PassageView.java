package org.candour.web.common.sections;

import java.util.List;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.pdf.Passage;
import org.candour.web.common.SafeHtml;

/** One passage of a section on a page: a paragraph, a table or a drawing. The rest is empty. */
public record PassageView(
    String subheading, String body, List<Passage.Table> tables, List<SafeHtml> drawings) {

  public static List<PassageView> of(SectionedDocument.Section section) {
    return section.passages().stream().map(PassageView::of).toList();
  }

  private static PassageView of(Passage passage) {
    if (passage instanceof Passage.Table table) {
      return new PassageView("", "", List.of(table), List.of());
    }
    if (passage instanceof Passage.Picture picture) {
      return new PassageView("", "", List.of(), List.of(new SafeHtml(picture.drawing().toSvg())));
    }
    return passage instanceof Passage.Answer answer
        ? new PassageView(answer.question(), answer.text(), List.of(), List.of())
        : new PassageView("", ((Passage.Words) passage).text(), List.of(), List.of());
  }
}

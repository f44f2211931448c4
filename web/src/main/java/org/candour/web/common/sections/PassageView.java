package org.candour.web.common.sections;

import java.util.List;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.document.write.pdf.ListHtml;
import org.candour.document.write.pdf.Passage;
import org.candour.web.common.SafeHtml;

/** One passage of a report on a page, for {@code sections/passages.vm}. */
public record PassageView(Passage content) {
  public static List<PassageView> of(SectionedDocument.Section section) {
    return of(section.passages());
  }

  /** A page has no page numbers, so a list of contents is left out. */
  public static List<PassageView> of(List<Passage> passages) {
    return passages.stream()
        .filter(passage -> !(passage instanceof Passage.Contents))
        .map(PassageView::new)
        .toList();
  }

  /** The name by which the template chooses its markup. */
  public String kind() {
    return content.getClass().getSimpleName();
  }

  public List<PassageView> children() {
    return content instanceof Passage.Panel panel ? of(panel.passages()) : List.of();
  }

  public List<PassageView> within(Passage.Labelled.Row row) {
    return of(row.passages());
  }

  public List<SafeHtml> drawings() {
    return content instanceof Passage.Picture picture
        ? List.of(new SafeHtml(picture.drawing().toSvg()))
        : List.of();
  }

  public SafeHtml list() {
    return new SafeHtml(ListHtml.of((Passage.Items) content));
  }

  /** Whether it is an author's table, which has no name and may have any shape. */
  public boolean isGrid() {
    return content instanceof Passage.Table table && table.name().isEmpty();
  }

  public boolean isDetails() {
    return content instanceof Passage.Table table
        && table.heads().equals(ReportSection.DETAIL_COLUMNS);
  }
}

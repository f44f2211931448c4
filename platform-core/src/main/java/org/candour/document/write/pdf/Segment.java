package org.candour.document.write.pdf;

import com.openhtmltopdf.pdfboxout.PdfBoxRenderer;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.render.Box;
import com.openhtmltopdf.render.PageBox;
import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDDocument;

/**
 * A few dozen pages, laid out together. Layout takes tens of kilobytes for each table row, so a
 * long document is rendered one segment at a time.
 */
final class Segment implements AutoCloseable {
  private final PdfBoxRenderer renderer;

  Segment(String html, Typeface.Fonts fonts) {
    PdfRendererBuilder builder = new PdfRendererBuilder();
    fonts.useIn(builder, html);
    builder.useUnicodeLineBreaker(new LineBreaker());
    builder.usePdfUaAccessibility(true);
    // nothing is fetched
    builder.useUriResolver(
        (base, uri) ->
            uri.startsWith(BookletHtmlBuilder.PART_LINK)
                    || uri.startsWith(BookletHtmlBuilder.EMBEDDED_PNG)
                ? uri
                : null);
    builder.withHtmlContent(html, null);
    renderer = builder.buildPdfRenderer();
    renderer.layout();
  }

  int pageCount() {
    return pages().size();
  }

  /** The zero-based page on which the element with this id starts. */
  int firstPageOf(String id) {
    Box box = box(id);
    return pageAt(box.getAbsY() + box.getTy()); // the margin may be on the page before
  }

  /** The zero-based page on which the element with this id ends. */
  int lastPageOf(String id) {
    Box box = box(id);
    return pageAt(box.getAbsY() + box.getHeight() - 1);
  }

  /** As {@link #lastPageOf}, without its bottom margin, which may reach the next page. */
  int lastPageOfContent(String id) {
    Box box = box(id);
    int margin =
        (int) box.getMargin(renderer.getSharedContext().newLayoutContextInstance()).bottom();
    return pageAt(box.getAbsY() + box.getHeight() - margin - 1);
  }

  /** How far down the element with this id starts, over all pages, in twentieths of a pixel. */
  int topOf(String id) {
    return box(id).getAbsY();
  }

  /** The height in points of the element with this id. */
  float heightOf(String id) {
    return box(id).getHeight() / renderer.getDotsPerPoint();
  }

  /** Drops this table row, which must start a page, and all rows and pages after it. */
  void truncateAt(String rowId) {
    int pagesKept = firstPageOf(rowId);
    Box row = box(rowId);
    Box body = row.getParent();
    int rowsKept = body.getChildren().indexOf(row);
    while (body.getChildCount() > rowsKept) {
      body.removeChild(body.getChildCount() - 1);
    }
    renderer.getRootBox().getLayer().trimPageCount(pagesKept);
  }

  /** Paints the pages. The caller closes the document. */
  PDDocument paint() throws IOException {
    return renderer.createPDFKeepOpen();
  }

  private Box box(String id) {
    return renderer.getSharedContext().getBoxById(id);
  }

  private List<PageBox> pages() {
    return renderer.getRootBox().getLayer().getPages();
  }

  private int pageAt(int y) {
    List<PageBox> pages = pages();
    int index = 0;
    while (index < pages.size() - 1 && y >= pages.get(index).getBottom()) {
      index++;
    }
    return index;
  }

  @Override
  public void close() {
    renderer.close();
  }
}

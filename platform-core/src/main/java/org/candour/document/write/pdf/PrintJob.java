package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDMetadata;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionURI;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.candour.document.read.text.DocumentText.Enclosure;
import org.candour.document.worker.FileContent;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.Printed;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.candour.document.write.pdf.PdfAssembler.Bookmark;
import org.candour.document.write.pdf.PdfPrinter.PageOverflowException;
import org.candour.document.write.pdf.PdfPrinter.Progress;

/**
 * Prints one document, a segment at a time. The parts of a booklet are printed first, and the cover
 * and contents last, when the page of each part is known.
 */
final class PrintJob {

  private static final int BLANK_PAGES_PER_SEGMENT = 200;

  /** The most attachments of one email that are printed. */
  private static final int MAX_ENCLOSURES = 20;

  /** The cost of a part before its text, and of an attached file's bytes, for the progress bar. */
  private static final long PART_COST = 20_000;

  private static final long BYTES_PER_COST = 50;

  private final BookletHtmlBuilder markup;
  private final Typeface.Fonts fonts;
  private final PdfAssembler pdf;
  private boolean hasAttachedPages;

  /** The HTML of the short parts that head the next page. */
  private final StringBuilder carried = new StringBuilder();

  PrintJob(BookletHtmlBuilder markup, Typeface.Fonts fonts, OutputStream out) throws IOException {
    this.markup = markup;
    this.fonts = fonts;
    this.pdf = new PdfAssembler(out, fonts);
  }

  void print(GeneratedPaper paper) throws IOException {
    if (paper.isReport()) {
      printReport(paper);
      return;
    }
    printText(markup.opening(paper), new TextFlow("h2", paper.passages()), true, share -> {});
    pdf.finish("Page", List.of());
  }

  Printed print(Booklet booklet, Attachments attachments, Consumer<Progress> progress)
      throws IOException {
    long total = PART_COST + booklet.parts().stream().mapToLong(PrintJob::cost).sum();
    long spent = 0;
    List<Place> places = new ArrayList<>();
    List<Bookmark> bookmarks = new ArrayList<>();
    for (Part part : booklet.parts()) {
      long before = spent;
      long cost = cost(part);
      Place place =
          printPart(
              part,
              attachments,
              share ->
                  progress.accept(
                      new Progress(places.size(), (int) (100 * (before + share * cost) / total))));
      places.add(place);

      spent += cost;
      progress.accept(new Progress(places.size(), (int) (100 * spent / total)));
    }
    for (int i = 0; i < places.size(); i++) {
      if (places.get(i).pages() > 0) {
        bookmarks.add(
            new Bookmark(
                booklet.parts().get(i).title(), pdf.destination(places.get(i).first() - 1)));
      }
    }
    int frontPages = printFront(booklet, places);
    pdf.finish(booklet.number(), bookmarks);
    return new Printed(pdf.pageCount(), shifted(places, frontPages));
  }

  private void printReport(GeneratedPaper paper) throws IOException {
    String html = ReportHtml.of(paper, markup, ReportPages.of(paper, markup, fonts).numbers());
    try (Segment segment = new Segment(html, fonts);
        PDDocument pages = segment.paint()) {
      pdf.describeAs(pages);
      pdf.append(pages);
      pdf.finish(
          "",
          ReportBlock.of(paper.passages()).stream()
              .filter(block -> block.level() == 1 && !block.title().isEmpty())
              .map(
                  block ->
                      new Bookmark(
                          block.number() + block.title(),
                          pdf.destination(segment.firstPageOf(block.id()))))
              .toList());
    }
  }

  private static long cost(Part part) {
    if (part.body() instanceof Body.Written written) {
      return PART_COST + PrintSize.of(written.passages()).cost();
    }
    return PART_COST
        + (part.body() instanceof Body.Attached file
            ? file.content().length() / BYTES_PER_COST
            : 0);
  }

  /** Prints a part. Its page numbers do not yet allow for the cover and contents. */
  private Place printPart(Part part, Attachments attachments, DoubleConsumer progress)
      throws IOException {
    int pagesBefore = pdf.pageCount();
    List<Integer> marks = List.of();
    Set<Remark> remarks = Set.of();
    Set<String> notes = new LinkedHashSet<>();
    if (part.body() instanceof Body.Unprinted unprinted) {
      return unprinted(unprinted.why());
    } else if (part.body() instanceof Body.Attached file) {
      try {
        remarks = printAttachment(part, file, attachments, notes, progress);
      } catch (UnprintableFileException e) {
        if (part.pages() == 0) {
          return unprinted(e.why());
        }
        // it was printed before, and later parts must keep their pages
        printNotice(part, "This file could not be printed in this copy.");
      }
    } else {
      List<Passage> passages =
          part.body() instanceof Body.Written written ? written.passages() : List.of();
      if (part.runsOn()) {
        return carry(part, passages);
      }
      marks =
          printText(carried + markup.opening(part), new TextFlow("h3", passages), false, progress);
      carried.setLength(0);
    }
    int blank = padding(part.pages(), pdf.pageCount() - pagesBefore, part.title());
    for (; blank > 0; blank -= BLANK_PAGES_PER_SEGMENT) {
      String html =
          markup.document(BookletHtmlBuilder.blankPages(Math.min(blank, BLANK_PAGES_PER_SEGMENT)));
      try (Segment segment = new Segment(html, fonts);
          PDDocument pages = segment.paint()) {
        pdf.append(pages);
      }
    }
    return new Place(
        pagesBefore + 1,
        pdf.pageCount() - pagesBefore,
        marks,
        Optional.empty(),
        remarks,
        List.copyOf(notes));
  }

  /** A short part has room for the notice that replaces it in a copy from which it is withheld. */
  private Place carry(Part part, List<Passage> passages) {
    TextFlow text = new TextFlow("h3", passages);
    carried
        .append("<div class=\"short\">")
        .append(markup.opening(part))
        .append(text.htmlWithoutIds())
        .append("</div>");
    int page = pdf.pageCount() + 1;
    return new Place(page, 1, Collections.nCopies(text.size(), page), Optional.empty());
  }

  private static Place unprinted(UnprintableReason why) {
    return new Place(0, 0, List.of(), Optional.of(why));
  }

  /** The number of blank pages needed to fill the pages reserved for a part. */
  private static int padding(int reserved, int used, String part) throws PageOverflowException {
    if (reserved > 0 && used > reserved) {
      throw new PageOverflowException(part);
    }
    return Math.max(0, reserved - used);
  }

  /** Prints a text and returns the page of each of its marked blocks. */
  private List<Integer> printText(
      String opening, TextFlow text, boolean startsFile, DoubleConsumer progress)
      throws IOException {
    List<Integer> marks = new ArrayList<>();
    int from = 0;
    do {
      int to = text.segmentEnd(from);
      String body =
          (startsFile ? "<div class=\"single\">" : "<div>")
              + (from == 0 ? opening : "")
              + text.html(from, to)
              + "</div>";
      try (Segment segment = new Segment(markup.document(body), fonts)) {
        to = endAtPageBreak(segment, text, from, to);
        for (int block = from; block < to; block++) {
          if (text.isMarked(block)) {
            marks.add(pdf.pageCount() + segment.firstPageOf(TextFlow.id(block)) + 1);
          }
        }
        try (PDDocument pages = segment.paint()) {
          if (startsFile && from == 0) {
            pdf.describeAs(pages);
          }
          pdf.append(pages);
        }
      }
      from = to;
      progress.accept((double) from / Math.max(1, text.size()));
    } while (from < text.size());
    return marks;
  }

  /**
   * Leaves the rows on a segment's last, partly filled page to the next segment. A table then
   * breaks across pages exactly as if it had been laid out in one piece.
   *
   * @return the new exclusive end of the segment
   */
  private static int endAtPageBreak(Segment segment, TextFlow text, int from, int to) {
    if (to == text.size()) {
      return to;
    }
    for (int row = to - 1; row > from && text.continuesTable(row); row--) {
      if (segment.firstPageOf(TextFlow.id(row)) > segment.lastPageOf(TextFlow.id(row - 1))) {
        segment.truncateAt(TextFlow.id(row));
        return row;
      }
    }
    return to;
  }

  private Set<Remark> printAttachment(
      Part part,
      Body.Attached file,
      Attachments attachments,
      Set<String> notes,
      DoubleConsumer progress)
      throws IOException, UnprintableFileException {
    attachments.admit(file.content().length());
    int end = part.pages() == 0 ? Integer.MAX_VALUE : pdf.pageCount() + part.pages();
    FileJob job = new FileJob(attachments, file.convert(), end, progress);
    Set<Remark> remarks = job.print(part, file.content(), file.type(), true);
    notes.addAll(job.notes);
    return remarks;
  }

  private void printNotice(Part part, String notice) throws IOException {
    List<Passage> text =
        List.of(new Passage.Words(notice + " Open the file from the pack's page."));
    printText(markup.opening(part), new TextFlow("h3", text), false, share -> {});
  }

  /** Prints one attached file, and the files attached to it if it is an email. */
  private final class FileJob {
    private final Attachments attachments;
    private final boolean convert;
    private final List<String> notes = new ArrayList<>();
    private final DoubleConsumer progress;

    /** The page count that the document must not exceed at the end of the file. */
    private final int end;

    FileJob(Attachments attachments, boolean convert, int end, DoubleConsumer progress) {
      this.attachments = attachments;
      this.convert = convert;
      this.end = end;
      this.progress = progress;
    }

    Set<Remark> print(Part part, FileContent content, String type, boolean withEnclosures)
        throws IOException, UnprintableFileException {
      int before = pdf.pageCount();
      Attachments.Prepared file = attachments.prepare(content, type, convert || !withEnclosures);
      if (!fits(part, file)) {
        throw new UnprintableFileException(UnprintableReason.LONG);
      }
      if (file.pages().isEmpty()) {
        printText(opening(part, file), new TextFlow("h3", file.passages()), false, progress);
      } else {
        printPages(part, file);
      }
      attachments.countPages(pdf.pageCount() - before);
      notes.addAll(file.notes());
      Set<Remark> remarks = new HashSet<>(file.remarks());
      for (int i = 0; i < file.enclosures().size(); i++) {
        if (!withEnclosures
            || i >= MAX_ENCLOSURES
            || !printEnclosure(part, content, file.enclosures().get(i))) {
          remarks.add(Remark.EMBEDDED_FILES);
        }
      }
      return remarks;
    }

    private String opening(Part part, Attachments.Prepared file) {
      return markup.opening(part) + BookletHtmlBuilder.remarks(file);
    }

    /** A copy may be printed where the converter is missing, fails or has other fonts. */
    private boolean fits(Part part, Attachments.Prepared file) throws IOException {
      if (end == Integer.MAX_VALUE || !file.pages().isEmpty()) {
        return file.pages().size() <= end - pdf.pageCount();
      }
      try (Typeface.Fonts trialFonts = markup.scripts().face().load()) {
        PrintJob trial = new PrintJob(markup, trialFonts, OutputStream.nullOutputStream());
        trial.printText(
            opening(part, file),
            new TextFlow("h3", file.passages()),
            false,
            share -> progress.accept(0));
        return trial.pdf.pageCount() <= end - pdf.pageCount();
      }
    }

    private boolean printEnclosure(Part email, FileContent message, Enclosure enclosure)
        throws IOException {
      progress.accept(1);
      Part part = new Part("", enclosure.name(), "Attached to " + email.title(), email.body(), 0);
      try {
        return !print(part, message.derived(enclosure.content()), enclosure.mediaType(), false)
            .contains(Remark.EMBEDDED_FILES);
      } catch (UnprintableFileException e) {
        if (pdf.pageCount() < end) {
          printNotice(part, "Not printed. " + e.why().displayText());
        }
        return false;
      }
    }
  }

  private void printPages(Part part, Attachments.Prepared file) throws IOException {
    List<ImportedPage> sheets = file.pages();
    String html = markup.document(BookletHtmlBuilder.attached(part, file));
    try (Segment segment = new Segment(html, fonts);
        PDDocument pages = segment.paint()) {
      for (int i = 0; i < sheets.size(); i++) {
        sheets.get(i).drawOn(pages, pages.getPage(i), segment.heightOf(TextFlow.id(i)));
      }
      pdf.append(pages);
    }
    hasAttachedPages = true;
  }

  /** Prints the cover and contents, and returns how many pages they take. */
  private int printFront(Booklet booklet, List<Place> places) throws IOException {
    int used = frontPages(booklet, places, false);
    // a later copy may have a line more than the first, such as the place of a meeting
    boolean compact = booklet.front() > 0 && used > booklet.front();
    used = compact ? frontPages(booklet, places, true) : used;
    int blank = padding(booklet.front(), used, "the contents");
    int frontPages = used + blank;
    String html = markup.front(booklet, shifted(places, frontPages), blank, compact);
    try (Segment segment = new Segment(html, fonts);
        PDDocument pages = segment.paint()) {
      if (pages.getNumberOfPages() != frontPages) {
        throw new PageOverflowException("the contents");
      }
      linkContents(pages, places);
      if (hasAttachedPages) {
        removeConformanceClaim(pages);
      }
      pdf.describeAs(pages);
      pdf.prepend(pages);
    }
    return frontPages;
  }

  private int frontPages(Booklet booklet, List<Place> places, boolean compact) {
    try (Segment trial = new Segment(markup.front(booklet, places, 0, compact), fonts)) {
      return trial.pageCount();
    }
  }

  /** Points the placeholder links in the contents at the pages of their parts. */
  private void linkContents(PDDocument front, List<Place> places) throws IOException {
    for (PDPage page : front.getPages()) {
      for (PDAnnotation annotation : page.getAnnotations()) {
        if (annotation instanceof PDAnnotationLink link
            && link.getAction() instanceof PDActionURI placeholder) {
          int part =
              Integer.parseInt(
                  placeholder.getURI().substring(BookletHtmlBuilder.PART_LINK.length()));
          link.getCOSObject().removeItem(COSName.A);
          link.getCOSObject().setItem(COSName.DEST, pdf.destination(places.get(part).first() - 1));
        }
      }
    }
  }

  /** A screen reader cannot read the pages of attached files, so the file is not PDF/UA. */
  private static void removeConformanceClaim(PDDocument pages) throws IOException {
    PDMetadata metadata = pages.getDocumentCatalog().getMetadata();
    String xmp = new String(metadata.toByteArray(), StandardCharsets.UTF_8);
    metadata.importXMPMetadata(
        xmp.replace("<pdfuaid:part>1</pdfuaid:part>", "").getBytes(StandardCharsets.UTF_8));
  }

  private static List<Place> shifted(List<Place> places, int offset) {
    List<Place> shifted = new ArrayList<>();
    for (Place place : places) {
      List<Integer> marks = place.marks().stream().map(page -> page + offset).toList();
      int first = place.pages() == 0 ? 0 : place.first() + offset;
      shifted.add(
          new Place(first, place.pages(), marks, place.unfit(), place.remarks(), place.notes()));
    }
    return shifted;
  }
}

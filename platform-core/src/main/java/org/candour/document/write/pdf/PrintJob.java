package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
 * Prints one document, a segment at a time. A booklet's cover, and any part that gives the pages of
 * others, are printed last, when those pages are known.
 */
final class PrintJob {

  private static final int BLANK_PAGES_PER_SEGMENT = 200;

  /** The most attachments of one email that are printed. */
  private static final int MAX_ENCLOSURES = 20;

  /** The cost of a part before its text, and of an attached file's bytes, for the progress bar. */
  private static final long PART_COST = 20_000;

  private static final long BYTES_PER_COST = 50;

  /** The sizes of type to try, as shares of the usual, when a text has outgrown its pages. */
  private static final List<Double> REDUCTIONS = List.of(0.9, 0.8, 0.7);

  private final BookletHtmlBuilder markup;
  private final Typeface.Fonts fonts;
  private final PdfAssembler pdf;
  private boolean hasAttachedPages;

  /** Makes a document of some HTML, in the style and with the header of what is being printed. */
  private UnaryOperator<String> document;

  PrintJob(BookletHtmlBuilder markup, Typeface.Fonts fonts, OutputStream out) throws IOException {
    this.markup = markup;
    this.document = markup::document;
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
    Map<Integer, PdfAssembler.Position> postponed = new TreeMap<>(Comparator.reverseOrder());
    while (places.size() < booklet.parts().size()) {
      List<Part> run = nextRun(booklet.parts().subList(places.size(), booklet.parts().size()));
      long before = spent;
      long cost = run.stream().mapToLong(PrintJob::cost).sum();
      DoubleConsumer share =
          done ->
              progress.accept(
                  new Progress(places.size(), (int) (100 * (before + done * cost) / total)));
      if (run.get(0).body() instanceof Body.Referring) {
        postponed.put(places.size(), pdf.end());
        places.add(
            new Place(
                pdf.pageCount() + 1, Math.max(1, run.get(0).pages()), List.of(), Optional.empty()));
      } else {
        places.addAll(printRun(run, attachments, share));
      }
      spent += cost;
      progress.accept(new Progress(places.size(), (int) (100 * spent / total)));
    }
    int coverPages = makeRoom(booklet, places);
    List<Place> settled = settled(booklet, places, coverPages);
    for (Map.Entry<Integer, PdfAssembler.Position> part : postponed.entrySet()) {
      printReferring(booklet, part.getKey(), settled, part.getValue());
    }
    printCover(booklet, settled, coverPages);
    pdf.finish(booklet.number(), bookmarks(booklet, settled));
    return new Printed(pdf.pageCount(), settled);
  }

  /** Returns the first part and those that run on from it, as far as one segment can hold them. */
  private static List<Part> nextRun(List<Part> parts) {
    int end = 1;
    long cost = textCost(parts.get(0));
    for (int next = 1; next < parts.size() && parts.get(end - 1).runsOn(); next++) {
      if (!(parts.get(next).body() instanceof Body.Unprinted)) {
        cost += textCost(parts.get(next));
        if (parts.get(end - 1).height() == 0 && cost > PartRun.MAX_COST) {
          break;
        }
        end = next + 1;
      }
    }
    return parts.subList(0, end);
  }

  private static long textCost(Part part) {
    return PrintSize.of(PartRun.text(part)).cost();
  }

  private List<Bookmark> bookmarks(Booklet booklet, List<Place> places) {
    List<Bookmark> bookmarks = new ArrayList<>();
    boolean continues = false;
    for (int i = 0; i < places.size(); i++) {
      if (places.get(i).pages() > 0) {
        if (!continues) {
          bookmarks.add(
              new Bookmark(
                  booklet.parts().get(i).title(), pdf.destination(places.get(i).first() - 1)));
        }
        continues = places.get(i).height() > 0;
      }
    }
    return bookmarks;
  }

  private void useHeader(String header) {
    String styles = PaperStyles.ofBooklet(header, markup);
    document = body -> markup.document(styles, body);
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

  /** Prints parts. Their page numbers do not yet allow for what is printed last. */
  private List<Place> printRun(List<Part> parts, Attachments attachments, DoubleConsumer progress)
      throws IOException {
    Part first = parts.get(0);
    if (first.body() instanceof Body.Unprinted unprinted) {
      return List.of(unprinted(unprinted.why()));
    }
    PartRun run =
        PartRun.of(
            parts.stream().filter(part -> !(part.body() instanceof Body.Unprinted)).toList());
    useHeader(run.titled().header());
    if (first.body() instanceof Body.Attached file) {
      return List.of(printFile(first, file, attachments, progress));
    }
    if (parts.size() == 1 && textCost(first) > PartRun.MAX_COST) {
      return List.of(printLong(first, progress));
    }
    int before = pdf.pageCount();
    Iterator<Place> printed;
    try (Segment segment = new Segment(document.apply(run.html(markup)), fonts)) {
      if (parts.size() == 1 && first.pages() > 0 && segment.pageCount() > first.pages()) {
        // its pages may have been counted for the plain layout of a longer copy
        return List.of(printLong(first, progress));
      }
      int blank = padding(run.pages(), segment.pageCount(), first.title());
      printed = run.places(segment, before, segment.pageCount() + blank).iterator();
      try (PDDocument pages = segment.paint()) {
        pdf.append(pages);
      }
      printBlank(blank);
    }
    List<Place> places = new ArrayList<>();
    for (Part part : parts) {
      places.add(
          part.body() instanceof Body.Unprinted unprinted
              ? unprinted(unprinted.why())
              : printed.next());
    }
    return places;
  }

  /** Prints a part that is too long to lay out in one piece, as {@link PlainPassages}. */
  private Place printLong(Part part, DoubleConsumer progress) throws IOException {
    int before = pdf.pageCount();
    List<Passage> passages = PartRun.text(part);
    String opening = BookletHtmlBuilder.opening(part) + markup.warning(passages, "this part");
    List<Integer> plain = printText(opening, new TextFlow("h3", passages), false, progress);
    printBlank(padding(part.pages(), pdf.pageCount() - before, part.title()));
    List<Integer> marks = new ArrayList<>();
    int at = 0;
    for (Passage passage : passages) {
      for (int row = 0; row < passage.anchorCount(); row++) {
        marks.add(at + row < plain.size() ? plain.get(at + row) : pdf.pageCount());
      }
      at += PlainPassages.of(passage).mapToInt(Passage::anchorCount).sum();
    }
    return new Place(before + 1, pdf.pageCount() - before, marks, Optional.empty());
  }

  private Place printFile(
      Part part, Body.Attached file, Attachments attachments, DoubleConsumer progress)
      throws IOException {
    int before = pdf.pageCount();
    Set<Remark> remarks = Set.of();
    Set<String> notes = new LinkedHashSet<>();
    try {
      remarks = printAttachment(part, file, attachments, notes, progress);
    } catch (UnprintableFileException e) {
      if (part.pages() == 0) {
        return unprinted(e.why());
      }
      // it was printed before, and later parts must keep their pages
      printNotice(part, "This file could not be printed in this copy.");
    }
    printBlank(padding(part.pages(), pdf.pageCount() - before, part.title()));
    return new Place(
        before + 1,
        pdf.pageCount() - before,
        List.of(),
        Optional.empty(),
        remarks,
        List.copyOf(notes));
  }

  private void printBlank(int count) throws IOException {
    for (int blank = count; blank > 0; blank -= BLANK_PAGES_PER_SEGMENT) {
      String html =
          document.apply(BookletHtmlBuilder.blankPages(Math.min(blank, BLANK_PAGES_PER_SEGMENT)));
      try (Segment segment = new Segment(html, fonts);
          PDDocument pages = segment.paint()) {
        pdf.append(pages);
      }
    }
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
      try (Segment segment = new Segment(document.apply(body), fonts)) {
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
    FileJob job = new FileJob(attachments, file, end, progress);
    Set<Remark> remarks = job.print(part, file.content(), file.type(), true);
    notes.addAll(job.notes);
    return remarks;
  }

  private void printNotice(Part part, String notice) throws IOException {
    List<Passage> text =
        List.of(new Passage.Words(notice + " Open the file from the pack's page."));
    printText(BookletHtmlBuilder.opening(part), new TextFlow("h3", text), false, share -> {});
  }

  /** Prints one attached file, and the files attached to it if it is an email. */
  private final class FileJob {
    private final Attachments attachments;
    private final boolean convert;
    private final Optional<UnaryOperator<String>> mask;
    private final List<String> notes = new ArrayList<>();
    private final DoubleConsumer progress;

    /** The page count that the document must not exceed at the end of the file. */
    private final int end;

    FileJob(Attachments attachments, Body.Attached file, int end, DoubleConsumer progress) {
      this.attachments = attachments;
      this.convert = file.convert();
      this.mask = file.mask();
      this.end = end;
      this.progress = progress;
    }

    Set<Remark> print(Part part, FileContent content, String type, boolean withEnclosures)
        throws IOException, UnprintableFileException {
      int before = pdf.pageCount();
      Attachments.Prepared file =
          attachments.prepare(content, type, convert || !withEnclosures, mask);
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
      return BookletHtmlBuilder.opening(part) + BookletHtmlBuilder.remarks(file);
    }

    /** A copy may be printed where the converter is missing, fails or has other fonts. */
    private boolean fits(Part part, Attachments.Prepared file) throws IOException {
      if (end == Integer.MAX_VALUE || !file.pages().isEmpty()) {
        return file.pages().size() <= end - pdf.pageCount();
      }
      try (Typeface.Fonts trialFonts = markup.scripts().face().load()) {
        PrintJob trial = new PrintJob(markup, trialFonts, OutputStream.nullOutputStream());
        trial.document = document;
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
      String name = mask.orElseGet(UnaryOperator::identity).apply(enclosure.name());
      Part part = new Part("", name, "Attached to " + email.title(), email.body(), 0);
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
    String html = document.apply(BookletHtmlBuilder.attached(part, file));
    try (Segment segment = new Segment(html, fonts);
        PDDocument pages = segment.paint()) {
      for (int i = 0; i < sheets.size(); i++) {
        sheets.get(i).drawOn(pages, pages.getPage(i), segment.heightOf(TextFlow.id(i)));
      }
      pdf.append(pages);
    }
    hasAttachedPages = true;
  }

  /**
   * Gives each part that is printed last the pages that it needs, and returns those of the cover. A
   * longer page number can take another line, so it repeats until they all fit.
   */
  private int makeRoom(Booklet booklet, List<Place> places) {
    int coverPages = Math.max(1, booklet.cover().pages());
    for (boolean grew = true; grew; ) {
      List<Place> settled = settled(booklet, places, coverPages);
      int needed = booklet.cover().pages() > 0 ? 0 : pagesOf(cover(booklet, settled));
      grew = needed > coverPages;
      coverPages = Math.max(coverPages, needed);
      for (int i = 0; i < places.size(); i++) {
        Part part = booklet.parts().get(i);
        int pages =
            part.body() instanceof Body.Referring && part.pages() == 0
                ? pagesOf(referring(part, settled).html(markup))
                : 0;
        if (pages > places.get(i).pages()) {
          places.set(i, new Place(places.get(i).first(), pages, List.of(), Optional.empty()));
          grew = true;
        }
      }
    }
    return coverPages;
  }

  /** Returns the places once the cover and the parts that are printed last have theirs. */
  private static List<Place> settled(Booklet booklet, List<Place> places, int coverPages) {
    List<Place> settled = new ArrayList<>();
    int offset = coverPages;
    for (int i = 0; i < places.size(); i++) {
      settled.add(places.get(i).shifted(offset));
      offset += booklet.parts().get(i).body() instanceof Body.Referring ? places.get(i).pages() : 0;
    }
    return settled;
  }

  private int pagesOf(String body) {
    try (Segment trial = new Segment(document.apply(body), fonts)) {
      return trial.pageCount();
    }
  }

  private PartRun referring(Part part, List<Place> places) {
    useHeader(part.header());
    return new PartRun(
        List.of(part), List.of(((Body.Referring) part.body()).passages().apply(places)));
  }

  private String cover(Booklet booklet, List<Place> places) {
    useHeader("");
    Booklet.Cover cover = booklet.cover();
    return markup.cover(cover, cover.letterhead(), cover.passages().apply(places));
  }

  private void printReferring(
      Booklet booklet, int index, List<Place> places, PdfAssembler.Position at) throws IOException {
    Part part = booklet.parts().get(index);
    try (Segment segment =
            fitted(
                part.header(),
                places.get(index).pages(),
                ((Body.Referring) part.body()).passages().apply(places),
                text -> new PartRun(List.of(part), List.of(text)).html(markup));
        PDDocument pages = segment.paint()) {
      pdf.insert(pages, at);
    }
  }

  private void printCover(Booklet booklet, List<Place> places, int coverPages) throws IOException {
    Booklet.Cover cover = booklet.cover();
    // a later copy may have a line more than the first, such as the place of a meeting
    boolean grown = cover.pages() > 0 && pagesOf(cover(booklet, places)) > coverPages;
    Optional<Letterhead> letterhead = cover.letterhead().filter(any -> !grown);
    try (Segment segment =
            fitted(
                "",
                coverPages,
                cover.passages().apply(places),
                text -> markup.cover(cover, letterhead, text));
        PDDocument pages = segment.paint()) {
      linkContents(pages, places, coverPages);
      if (hasAttachedPages) {
        removeConformanceClaim(pages);
      }
      pdf.describeAs(pages);
      pdf.prepend(pages);
    }
  }

  /**
   * Lays out a cover or a part that is printed last on exactly this many pages. It may have grown
   * since they were counted, so it takes smaller type, and then loses its last passages, rather
   * than stop the booklet from being printed. The caller closes the segment.
   */
  private Segment fitted(
      String header, int pages, List<Passage> passages, Function<List<Passage>, String> html)
      throws PageOverflowException {
    String styles = PaperStyles.ofBooklet(header, markup);
    String whole = html.apply(passages);
    Optional<Segment> segment = filling(styles, whole, pages);
    String smaller = styles;
    for (int i = 0; segment.isEmpty() && i < REDUCTIONS.size(); i++) {
      smaller = PaperStyles.reduced(styles, REDUCTIONS.get(i));
      segment = filling(smaller, whole, pages);
    }
    for (int kept = passages.size() - 1; segment.isEmpty() && kept >= 0; kept--) {
      List<Passage> start = new ArrayList<>(passages.subList(0, kept));
      start.add(
          new Passage.Words("The rest does not fit in this copy. Read it in the pack online."));
      segment = filling(smaller, html.apply(start), pages);
    }
    return segment.orElseThrow(() -> new PageOverflowException("a title"));
  }

  /** Lays out some HTML on exactly this many pages, or returns empty if it needs more. */
  private Optional<Segment> filling(String styles, String body, int pages) {
    Segment segment = new Segment(markup.document(styles, body), fonts);
    int used = segment.pageCount();
    if (used == pages) {
      return Optional.of(segment);
    }
    segment.close();
    if (used > pages) {
      return Optional.empty();
    }
    String padded = body + BookletHtmlBuilder.blankPages(pages - used);
    return Optional.of(new Segment(markup.document(styles, padded), fonts));
  }

  /** Points the placeholder links in the contents at the pages of their parts. */
  private void linkContents(PDDocument front, List<Place> places, int coverPages)
      throws IOException {
    for (PDPage page : front.getPages()) {
      for (PDAnnotation annotation : page.getAnnotations()) {
        if (annotation instanceof PDAnnotationLink link
            && link.getAction() instanceof PDActionURI placeholder) {
          int part =
              Integer.parseInt(
                  placeholder.getURI().substring(BookletHtmlBuilder.PART_LINK.length()));
          link.getCOSObject().removeItem(COSName.A);
          link.getCOSObject()
              .setItem(COSName.DEST, pdf.destination(places.get(part).first() - 1 - coverPages));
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
}

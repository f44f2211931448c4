package org.candour.document.write.pdf;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSObjectKey;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.document.worker.FileContent;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.candour.document.write.pdf.Booklet.Place;

/** A printed booklet, with ways to look into it. */
final class PrintedFile {
  private static final PdfPrinter PRINTER = new PdfPrinter();

  final byte[] pdf;
  final List<Place> places;

  private PrintedFile(byte[] pdf, List<Place> places) {
    this.pdf = pdf;
    this.places = places;
  }

  static Part attached(String name, String type, byte[] file) {
    return new Part("", name, "", new Body.Attached(type, FileContent.of(file), true), 0);
  }

  static Part attached(byte[] file) {
    return attached("File", "application/octet-stream", file);
  }

  static PrintedFile of(Part... parts) throws IOException {
    return of(Optional.empty(), parts);
  }

  static PrintedFile of(Optional<OfficeConverter> converter, Part... parts) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Booklet booklet = booklet("OFFICIAL", 2, List.of(parts));
    List<Place> places = PRINTER.print(booklet, converter, out, progress -> {}).places();
    return new PrintedFile(out.toByteArray(), places);
  }

  /** Returns a booklet whose cover links to each part. */
  static Booklet booklet(String marking, int coverPages, List<Part> parts) {
    Function<List<Place>, List<Passage>> contents =
        places ->
            List.of(
                Passage.Table.of(
                    "Contents",
                    List.of(
                        TableLayout.Column.left("Paper", 90), TableLayout.Column.right("Page", 10)),
                    IntStream.range(0, parts.size())
                        .filter(i -> places.get(i).pages() > 0)
                        .mapToObj(
                            i ->
                                TableLayout.Row.of(
                                    TableLayout.Cell.of(parts.get(i).title()),
                                    TableLayout.Cell.of("" + places.get(i).first()).linkedTo(i)))
                        .toList()));
    return new Booklet(
        "Pack for the panel",
        marking,
        "Page",
        new Booklet.Cover(Optional.empty(), "Panel", "", contents, coverPages),
        parts);
  }

  Place place() {
    return places.get(0);
  }

  /** Returns all extractable text, visible or not, with single spaces. */
  String text() throws IOException {
    return text(1, Integer.MAX_VALUE);
  }

  String text(Place place) throws IOException {
    return text(place.first(), place.first() + place.pages() - 1);
  }

  private String text(int first, int last) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      PDFTextStripper text = new PDFTextStripper();
      text.setStartPage(first);
      text.setEndPage(last);
      return text.getText(document).replaceAll("\\s+", " ");
    }
  }

  /** Returns the content of every stream, including those that no page draws. */
  String streams() throws IOException {
    StringBuilder all = new StringBuilder(new String(pdf, StandardCharsets.ISO_8859_1));
    try (PDDocument document = Loader.loadPDF(pdf)) {
      for (COSObjectKey key : List.copyOf(document.getDocument().getXrefTable().keySet())) {
        if (document.getDocument().getObjectFromPool(key).getObject() instanceof COSStream stream
            && !stream.containsKey("Width")) {
          try (InputStream in = stream.createInputStream()) {
            all.append(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
          }
        }
      }
    }
    return all.toString();
  }

  BufferedImage image(int page) throws IOException {
    return render(pdf, page, 1);
  }

  /** Returns the area of a page on which an attached page with these proportions is drawn. */
  BufferedImage attachedArea(int page, double width, double height) throws IOException {
    BufferedImage whole = image(page);
    double scale = Math.min((whole.getWidth() - 80) / width, (whole.getHeight() - 140) / height);
    int drawnWidth = (int) (width * scale);
    return whole.getSubimage(
        (whole.getWidth() - drawnWidth) / 2, 92, drawnWidth, (int) (height * scale));
  }

  static BufferedImage render(byte[] pdf, int page, float scale) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      PDFRenderer renderer = new PDFRenderer(document);
      // Smooth scaling is slow, and the comparison takes means anyway.
      renderer.setImageDownscalingOptimizationThreshold(0);
      return renderer.renderImage(page - 1, scale);
    }
  }

  /**
   * Returns the largest difference, from 0 to 255, between the mean colours of a grid's cells in
   * two RGB images.
   */
  static double difference(BufferedImage first, BufferedImage second) {
    int cells = 12;
    double largest = 0;
    for (int cell = 0; cell < cells * cells; cell++) {
      for (int band = 0; band < 3; band++) {
        largest =
            Math.max(
                largest,
                Math.abs(mean(first, cell, cells, band) - mean(second, cell, cells, band)));
      }
    }
    return largest;
  }

  private static double mean(BufferedImage image, int cell, int cells, int band) {
    int column = cell % cells;
    int row = cell / cells;
    int left = image.getWidth() * column / cells;
    int top = image.getHeight() * row / cells;
    int width = image.getWidth() * (column + 1) / cells - left;
    int height = image.getHeight() * (row + 1) / cells - top;
    int[] samples = new int[width * height];
    image.getRaster().getSamples(left, top, width, height, band, samples);
    return Arrays.stream(samples).average().orElseThrow();
  }
}

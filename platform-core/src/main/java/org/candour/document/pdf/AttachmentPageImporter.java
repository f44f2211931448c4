package org.candour.document.pdf;

import java.awt.geom.Rectangle2D;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.zip.InflaterInputStream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.multipdf.LayerUtility;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDPageContentStream.AppendMode;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.image.JPEGFactory;
import org.apache.pdfbox.pdmodel.graphics.image.LosslessFactory;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationPopup;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAppearanceStream;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.util.Matrix;
import org.candour.document.pdf.Booklet.Body.Attached;
import org.candour.document.pdf.Booklet.UnprintableReason;

/**
 * Imports only the visible content of attached files, page by page. Scripts, form fields, links and
 * embedded files are not copied.
 */
final class AttachmentPageImporter {
  private static final long MAX_FILE_BYTES = 60L << 20;

  /** The limits for all files of one booklet. They bound the size of the PDF and its time. */
  private static final long MAX_TOTAL_BYTES = 200L << 20;

  private static final int MOST_PAGES_TOGETHER = 5_000;

  private static final int MAX_PAGES = 500;

  /**
   * Decompression-bomb limits, in bytes per page and pixels per image: a 1 MB file can expand to 1
   * GB.
   */
  private static final long MAX_PAGE_BYTES = 50L << 20;

  private static final long MAX_PIXELS = 15_000_000;

  /** The maximum expansion ratio assumed for filters other than Flate. */
  private static final long MAX_EXPANSION_RATIO = 1000;

  static {
    ImageIO.setUseCache(false); // the cache would write images to disk while reading them
  }

  private long importedBytes;
  private int pagesTaken;

  /** Thrown when a file cannot be printed. */
  static final class UnprintableFileException extends Exception {
    private static final long serialVersionUID = 1L;
    private final UnprintableReason why;

    UnprintableFileException(UnprintableReason why) {
      super(why.words());
      this.why = why;
    }

    UnprintableReason why() {
      return why;
    }
  }

  /**
   * The pages of a file.
   *
   * @param keeps holds the imported pages until they are written
   * @throws IOException when it cannot be read from where it is kept
   */
  List<ImportedPage> of(Attached file, PDDocument keeps)
      throws IOException, UnprintableFileException {
    boolean pdf = file.type().equals("application/pdf");
    boolean jpeg = file.type().equals("image/jpeg");
    if (!pdf && !jpeg && !file.type().equals("image/png")) {
      throw new UnprintableFileException(UnprintableReason.KIND);
    }
    if (file.length() > MAX_FILE_BYTES || importedBytes + file.length() > MAX_TOTAL_BYTES) {
      throw new UnprintableFileException(UnprintableReason.LARGE);
    }
    byte[] content = read(file);
    importedBytes += content.length;
    try {
      return pdf ? pages(content, keeps) : List.of(picture(content, jpeg, keeps));
    } catch (IOException | RuntimeException | StackOverflowError e) { // all signs of damage
      throw new UnprintableFileException(UnprintableReason.DAMAGED);
    }
  }

  private static byte[] read(Attached file) throws IOException {
    ByteArrayOutputStream whole = new ByteArrayOutputStream((int) file.length());
    file.content().writeTo(whole);
    return whole.toByteArray();
  }

  private static ImportedPage picture(byte[] file, boolean jpeg, PDDocument keeps)
      throws IOException, UnprintableFileException {
    if (jpeg) { // embedded as is, without decoding
      SanitisedJpeg photo = SanitisedJpeg.of(file);
      return ImportedPage.of(JPEGFactory.createFromByteArray(keeps, photo.jpeg()), photo.turn());
    }
    checkSize(file);
    return ImportedPage.of(
        LosslessFactory.createFromImage(keeps, ImageIO.read(new ByteArrayInputStream(file))), 0);
  }

  private static void checkSize(byte[] picture) throws IOException, UnprintableFileException {
    try (ImageInputStream in = ImageIO.createImageInputStream(new ByteArrayInputStream(picture))) {
      Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
      if (!readers.hasNext()) {
        throw new IOException("no picture");
      }
      ImageReader reader = readers.next();
      try {
        reader.setInput(in);
        if ((long) reader.getWidth(0) * reader.getHeight(0) > MAX_PIXELS) {
          throw new UnprintableFileException(UnprintableReason.LARGE);
        }
      } finally {
        reader.dispose();
      }
    }
  }

  private List<ImportedPage> pages(byte[] file, PDDocument keeps)
      throws IOException, UnprintableFileException {
    try (PDDocument source = load(file)) {
      int pages = source.getNumberOfPages();
      if (pages == 0) {
        throw new UnprintableFileException(UnprintableReason.DAMAGED);
      }
      if (pages > MAX_PAGES || pagesTaken + pages > MOST_PAGES_TOGETHER) {
        throw new UnprintableFileException(UnprintableReason.LONG);
      }
      for (PDPage page : source.getPages()) {
        checkSize(page);
      }
      PDAcroForm form = source.getDocumentCatalog().getAcroForm();
      if (form != null) {
        form.flatten();
      }
      LayerUtility layers = new LayerUtility(keeps);
      List<ImportedPage> sheets = new ArrayList<>();
      for (int i = 0; i < pages; i++) {
        PDPage page = source.getPage(i);
        flattenAnnotations(source, page);
        int turn = page.getRotation();
        page.setRotation(0); // PDFBox would distort a rotated page
        page.setMediaBox(page.getCropBox()); // and misplace a cropped one
        sheets.add(ImportedPage.of(layers.importPageAsForm(source, i), turn));
      }
      pagesTaken += pages;
      return sheets;
    }
  }

  private static PDDocument load(byte[] file) throws IOException, UnprintableFileException {
    try {
      return Loader.loadPDF(file);
    } catch (InvalidPasswordException | LinkageError e) { // see LockedPdf for the LinkageError
      throw new UnprintableFileException(UnprintableReason.LOCKED);
    }
  }

  private static void checkSize(PDPage page) throws IOException, UnprintableFileException {
    long left = MAX_PAGE_BYTES;
    for (Iterator<PDStream> i = page.getContentStreams(); i.hasNext() && left > 0; ) {
      PDStream stream = i.next();
      boolean usual = stream.getFilters().equals(List.of(COSName.FLATE_DECODE));
      long each = usual || stream.getFilters().isEmpty() ? 1 : MAX_EXPANSION_RATIO;
      try (InputStream raw = stream.getCOSObject().createRawInputStream();
          InputStream in = usual ? new InflaterInputStream(raw) : raw) {
        byte[] buffer = new byte[1 << 16];
        for (int read = in.read(buffer); read > 0 && left > 0; read = in.read(buffer)) {
          left -= read * each;
        }
      }
    }
    if (left <= 0) {
      throw new UnprintableFileException(UnprintableReason.LARGE);
    }
  }

  /**
   * Flattens annotations such as stamps, text boxes and highlights into the page, or they would be
   * lost.
   */
  private static void flattenAnnotations(PDDocument source, PDPage page) throws IOException {
    for (PDAnnotation note : page.getAnnotations()) {
      PDAppearanceStream appearance = note.getNormalAppearanceStream();
      PDRectangle on = note.getRectangle();
      boolean shown = !note.isHidden() && !note.isNoView() && !(note instanceof PDAnnotationPopup);
      if (shown && appearance != null && appearance.getBBox() != null && on != null) {
        Rectangle2D drawn = appearance.getBBox().transform(appearance.getMatrix()).getBounds2D();
        if (drawn.getWidth() > 0 && drawn.getHeight() > 0) {
          flattenAnnotations(source, page, appearance, drawn, on);
        }
      }
    }
  }

  private static void flattenAnnotations(
      PDDocument source,
      PDPage page,
      PDAppearanceStream appearance,
      Rectangle2D drawn,
      PDRectangle on)
      throws IOException {
    float x = (float) (on.getWidth() / drawn.getWidth());
    float y = (float) (on.getHeight() / drawn.getHeight());
    try (PDPageContentStream ink =
        new PDPageContentStream(source, page, AppendMode.APPEND, true, true)) {
      ink.transform(
          new Matrix(
              x,
              0,
              0,
              y,
              on.getLowerLeftX() - (float) drawn.getX() * x,
              on.getLowerLeftY() - (float) drawn.getY() * y));
      ink.drawForm(new PDFormXObject(appearance.getCOSObject()));
    }
  }
}

package org.candour.printing;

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
import org.candour.printing.Booklet.Body.Attached;
import org.candour.printing.Booklet.Unfit;

/**
 * Imports only the visible content of attached files, page by page. Scripts, form fields, links and
 * embedded files are not copied.
 */
final class AttachedSheets {
  private static final long LARGEST = 60L << 20;

  /** The limits for all files of one booklet. They bound the size of the PDF and its time. */
  private static final long LARGEST_TOGETHER = 200L << 20;

  private static final int MOST_PAGES_TOGETHER = 5_000;

  private static final int MOST_PAGES = 500;

  /**
   * Decompression-bomb limits, in bytes per page and pixels per image: a 1 MB file can expand to 1
   * GB.
   */
  private static final long MOST_INK = 50L << 20;

  private static final long MOST_POINTS = 15_000_000;

  /** The maximum expansion ratio assumed for filters other than Flate. */
  private static final long MOST_PACKED = 1000;

  static {
    ImageIO.setUseCache(false); // the cache would write images to disk while reading them
  }

  private long taken;
  private int pagesTaken;

  /** Thrown when a file cannot be printed. */
  static final class NotFit extends Exception {
    private static final long serialVersionUID = 1L;
    private final Unfit why;

    NotFit(Unfit why) {
      super(why.words());
      this.why = why;
    }

    Unfit why() {
      return why;
    }
  }

  /**
   * The pages of a file.
   *
   * @param keeps holds the imported pages until they are written
   * @throws IOException when it cannot be read from where it is kept
   */
  List<AttachedSheet> of(Attached file, PDDocument keeps) throws IOException, NotFit {
    boolean pdf = file.type().equals("application/pdf");
    boolean jpeg = file.type().equals("image/jpeg");
    if (!pdf && !jpeg && !file.type().equals("image/png")) {
      throw new NotFit(Unfit.KIND);
    }
    if (file.length() > LARGEST || taken + file.length() > LARGEST_TOGETHER) {
      throw new NotFit(Unfit.LARGE);
    }
    byte[] content = read(file);
    taken += content.length;
    try {
      return pdf ? pages(content, keeps) : List.of(picture(content, jpeg, keeps));
    } catch (IOException | RuntimeException | StackOverflowError e) { // all signs of damage
      throw new NotFit(Unfit.DAMAGED);
    }
  }

  private static byte[] read(Attached file) throws IOException {
    ByteArrayOutputStream whole = new ByteArrayOutputStream((int) file.length());
    file.content().writeTo(whole);
    return whole.toByteArray();
  }

  private static AttachedSheet picture(byte[] file, boolean jpeg, PDDocument keeps)
      throws IOException, NotFit {
    if (jpeg) { // embedded as is, without decoding
      Photo photo = Photo.of(file);
      return AttachedSheet.of(JPEGFactory.createFromByteArray(keeps, photo.jpeg()), photo.turn());
    }
    small(file);
    return AttachedSheet.of(
        LosslessFactory.createFromImage(keeps, ImageIO.read(new ByteArrayInputStream(file))), 0);
  }

  private static void small(byte[] picture) throws IOException, NotFit {
    try (ImageInputStream in = ImageIO.createImageInputStream(new ByteArrayInputStream(picture))) {
      Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
      if (!readers.hasNext()) {
        throw new IOException("no picture");
      }
      ImageReader reader = readers.next();
      try {
        reader.setInput(in);
        if ((long) reader.getWidth(0) * reader.getHeight(0) > MOST_POINTS) {
          throw new NotFit(Unfit.LARGE);
        }
      } finally {
        reader.dispose();
      }
    }
  }

  private List<AttachedSheet> pages(byte[] file, PDDocument keeps) throws IOException, NotFit {
    try (PDDocument theirs = opened(file)) {
      int pages = theirs.getNumberOfPages();
      if (pages == 0) {
        throw new NotFit(Unfit.DAMAGED);
      }
      if (pages > MOST_PAGES || pagesTaken + pages > MOST_PAGES_TOGETHER) {
        throw new NotFit(Unfit.LONG);
      }
      for (PDPage page : theirs.getPages()) {
        small(page);
      }
      PDAcroForm form = theirs.getDocumentCatalog().getAcroForm();
      if (form != null) {
        form.flatten();
      }
      LayerUtility layers = new LayerUtility(keeps);
      List<AttachedSheet> sheets = new ArrayList<>();
      for (int i = 0; i < pages; i++) {
        PDPage page = theirs.getPage(i);
        addInk(theirs, page);
        int turn = page.getRotation();
        page.setRotation(0); // PDFBox would distort a rotated page
        page.setMediaBox(page.getCropBox()); // and misplace a cropped one
        sheets.add(AttachedSheet.of(layers.importPageAsForm(theirs, i), turn));
      }
      pagesTaken += pages;
      return sheets;
    }
  }

  private static PDDocument opened(byte[] file) throws IOException, NotFit {
    try {
      return Loader.loadPDF(file);
    } catch (InvalidPasswordException | LinkageError e) { // see LockedPdf for the LinkageError
      throw new NotFit(Unfit.LOCKED);
    }
  }

  private static void small(PDPage page) throws IOException, NotFit {
    long left = MOST_INK;
    for (Iterator<PDStream> i = page.getContentStreams(); i.hasNext() && left > 0; ) {
      PDStream stream = i.next();
      boolean usual = stream.getFilters().equals(List.of(COSName.FLATE_DECODE));
      long each = usual || stream.getFilters().isEmpty() ? 1 : MOST_PACKED;
      try (InputStream raw = stream.getCOSObject().createRawInputStream();
          InputStream in = usual ? new InflaterInputStream(raw) : raw) {
        byte[] buffer = new byte[1 << 16];
        for (int read = in.read(buffer); read > 0 && left > 0; read = in.read(buffer)) {
          left -= read * each;
        }
      }
    }
    if (left <= 0) {
      throw new NotFit(Unfit.LARGE);
    }
  }

  /**
   * Flattens annotations such as stamps, text boxes and highlights into the page, or they would be
   * lost.
   */
  private static void addInk(PDDocument theirs, PDPage page) throws IOException {
    for (PDAnnotation note : page.getAnnotations()) {
      PDAppearanceStream look = note.getNormalAppearanceStream();
      PDRectangle on = note.getRectangle();
      boolean shown = !note.isHidden() && !note.isNoView() && !(note instanceof PDAnnotationPopup);
      if (shown && look != null && look.getBBox() != null && on != null) {
        Rectangle2D drawn = look.getBBox().transform(look.getMatrix()).getBounds2D();
        if (drawn.getWidth() > 0 && drawn.getHeight() > 0) {
          addInk(theirs, page, look, drawn, on);
        }
      }
    }
  }

  private static void addInk(
      PDDocument theirs, PDPage page, PDAppearanceStream look, Rectangle2D drawn, PDRectangle on)
      throws IOException {
    float x = (float) (on.getWidth() / drawn.getWidth());
    float y = (float) (on.getHeight() / drawn.getHeight());
    try (PDPageContentStream ink =
        new PDPageContentStream(theirs, page, AppendMode.APPEND, true, true)) {
      ink.transform(
          new Matrix(
              x,
              0,
              0,
              y,
              on.getLowerLeftX() - (float) drawn.getX() * x,
              on.getLowerLeftY() - (float) drawn.getY() * y));
      ink.drawForm(new PDFormXObject(look.getCOSObject()));
    }
  }
}

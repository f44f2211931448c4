package org.candour.printing;

import com.openhtmltopdf.pdfboxout.PdfBoxRenderer;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDMetadata;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDDocumentOutline;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.candour.printing.Booklet.Body;
import org.candour.printing.Booklet.Part;
import org.candour.printing.Booklet.Place;
import org.candour.printing.Booklet.Printed;
import org.candour.printing.Booklet.Unfit;

/**
 * Prints a booklet as one PDF. What the service writes itself is tagged text that a screen reader
 * reads; pages of attached files are pictures of them. It holds the whole of it in memory: one at a
 * time.
 */
public final class Printer {
  /** Kept, since a logger that nobody holds forgets its level. */
  private static final Logger LIBRARY = Logger.getLogger("org.apache.pdfbox");

  static {
    LIBRARY.setLevel(Level.SEVERE); // it says of each page which typeface it takes for another
    XRLog.listRegisteredLoggers().forEach(name -> XRLog.setLevel(name, Level.SEVERE));
    if (System.getProperty("pdfbox.fontcache") == null) { // or it writes into the home folder
      System.setProperty("pdfbox.fontcache", System.getProperty("java.io.tmpdir", "."));
    }
  }

  private final Typeface face = new Typeface();

  /** What takes more pages than are kept for it. */
  public static final class NoRoom extends IOException {
    private static final long serialVersionUID = 1L;

    NoRoom(String part) {
      super("more pages than were kept for " + part);
    }
  }

  /**
   * Prints it and says where each part came to stand.
   *
   * @param done told how many parts are ready, as they are
   * @throws NoRoom when something takes more pages than it has to
   */
  public Printed print(Booklet booklet, OutputStream out, IntConsumer done) throws IOException {
    try (PDDocument keeps = new PDDocument()) {
      AttachedSheets attached = new AttachedSheets(keeps);
      Map<Integer, List<AttachedSheet>> sheets = new HashMap<>();
      Map<Integer, Unfit> unfit = new HashMap<>();
      for (int i = 0; i < booklet.parts().size(); i++) {
        if (booklet.parts().get(i).body() instanceof Body.Attached its) {
          try {
            sheets.put(i, attached.of(its));
          } catch (AttachedSheets.NotFit e) {
            unfit.put(i, e.why());
          }
        }
        done.accept(i + 1);
      }
      Markup markup = new Markup(booklet, face, sheets, unfit, Map.of());
      Map<Integer, Integer> blank;
      try (PdfBoxRenderer set = set(markup.text());
          PDDocument pages = set.createPDFKeepOpen()) {
        blank = blank(markup, pages);
        if (blank.isEmpty()) {
          return save(markup, pages, out);
        }
      }
      try (PdfBoxRenderer set = set(new Markup(booklet, face, sheets, unfit, blank).text());
          PDDocument pages = set.createPDFKeepOpen()) {
        return save(markup, pages, out);
      }
    }
  }

  private static Printed save(Markup markup, PDDocument pages, OutputStream out)
      throws IOException {
    List<Place> places = places(markup, pages);
    for (Map.Entry<Integer, List<AttachedSheet>> of : markup.sheets().entrySet()) {
      int first = places.get(of.getKey()).first();
      for (int i = 0; i < of.getValue().size(); i++) {
        of.getValue().get(i).drawOn(pages, pages.getPage(first - 1 + i));
      }
    }
    if (!markup.sheets().isEmpty()) {
      claimsNoStandard(pages);
    }
    onlyParts(pages);
    pages.save(out);
    return new Printed(pages.getNumberOfPages(), places);
  }

  /** A screen reader cannot read pages of attached files, so the whole is not PDF/UA. */
  private static void claimsNoStandard(PDDocument pages) throws IOException {
    PDMetadata about = pages.getDocumentCatalog().getMetadata();
    String said = new String(about.toByteArray(), StandardCharsets.UTF_8);
    about.importXMPMetadata(
        said.replace("<pdfuaid:part>1</pdfuaid:part>", "").getBytes(StandardCharsets.UTF_8));
  }

  /** Prints one paper that the service writes itself: tagged text from its first page on. */
  public void print(WrittenPaper paper, OutputStream out) throws IOException {
    try (PdfBoxRenderer set = set(Markup.of(paper, face));
        PDDocument pages = set.createPDFKeepOpen()) {
      pages.save(out);
    }
  }

  /** The text set into pages. They are not written and read again: that takes longest of all. */
  private PdfBoxRenderer set(String text) {
    PdfRendererBuilder builder = new PdfRendererBuilder();
    face.useIn(builder);
    builder.usePdfUaAccessibility(true);
    builder.useUriResolver((base, uri) -> uri.startsWith("#") ? uri : null); // it fetches nothing
    builder.withHtmlContent(text, null);
    return builder.buildPdfRenderer();
  }

  /** How many empty pages each part needs behind it to take what it has to; 0 is the front. */
  private static Map<Integer, Integer> blank(Markup markup, PDDocument pages) throws IOException {
    Booklet booklet = markup.booklet();
    Map<Integer, Integer> blank = new HashMap<>();
    if (booklet.front() == 0 && booklet.parts().stream().allMatch(part -> part.pages() == 0)) {
      return blank;
    }
    List<Place> places = places(markup, pages);
    int front =
        places.stream()
            .mapToInt(Place::first)
            .filter(first -> first > 0)
            .min()
            .orElse(pages.getNumberOfPages() + 1);
    put(blank, 0, booklet.front(), front - 1, "the contents");
    for (int i = 0; i < places.size(); i++) {
      Part part = booklet.parts().get(i);
      put(blank, i + 1, part.pages(), places.get(i).pages(), part.title());
    }
    return blank;
  }

  private static void put(
      Map<Integer, Integer> blank, int after, int wanted, int taken, String what) throws NoRoom {
    if (wanted > 0 && taken > wanted) {
      throw new NoRoom(what);
    }
    if (wanted > taken) {
      blank.put(after, wanted - taken);
    }
  }

  private static List<Place> places(Markup markup, PDDocument pages) throws IOException {
    Map<COSDictionary, Integer> numbers = new HashMap<>();
    for (PDPage page : pages.getPages()) {
      numbers.put(page.getCOSObject(), numbers.size() + 1);
    }
    List<List<Integer>> found = new ArrayList<>();
    for (PDOutlineItem part : parts(pages)) {
      List<Integer> its = new ArrayList<>(List.of(number(part, pages, numbers)));
      for (PDOutlineItem mark : part.children()) {
        its.add(number(mark, pages, numbers));
      }
      found.add(its);
    }
    List<Place> places = new ArrayList<>();
    int at = 0;
    for (int i = 0; i < markup.booklet().parts().size(); i++) {
      Optional<Unfit> unfit = Optional.ofNullable(markup.unfit().get(i));
      if (unfit.isPresent()) {
        places.add(new Place(0, 0, List.of(), unfit));
      } else {
        List<Integer> its = found.get(at++);
        int next = at < found.size() ? found.get(at).get(0) : pages.getNumberOfPages() + 1;
        places.add(
            new Place(its.get(0), next - its.get(0), its.subList(1, its.size()), Optional.empty()));
      }
    }
    return places;
  }

  private static Iterable<PDOutlineItem> parts(PDDocument pages) {
    PDDocumentOutline outline = pages.getDocumentCatalog().getDocumentOutline();
    return outline == null ? List.of() : outline.children();
  }

  private static int number(
      PDOutlineItem item, PDDocument pages, Map<COSDictionary, Integer> numbers)
      throws IOException {
    PDPage page = item.findDestinationPage(pages);
    return page == null ? 0 : numbers.getOrDefault(page.getCOSObject(), 0);
  }

  /** What a reader of the PDF finds beside it are the parts, not each answer. */
  private static void onlyParts(PDDocument pages) {
    for (PDOutlineItem part : parts(pages)) {
      for (COSName name : List.of(COSName.FIRST, COSName.LAST, COSName.COUNT)) {
        part.getCOSObject().removeItem(name);
      }
    }
  }
}

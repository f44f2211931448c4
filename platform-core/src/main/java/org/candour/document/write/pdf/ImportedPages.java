package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.output.UnsynchronizedByteArrayOutputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.graphics.PDXObject;
import org.candour.document.read.text.DocumentFormat;
import org.candour.document.worker.UnreadableFileException;

/**
 * The pages of a PDF or picture, on their way from a worker to the service. The service copies
 * their streams into the booklet without decoding any.
 *
 * @param graphics a PDF that holds a graphic for each page
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
record ImportedPages(byte[] graphics, List<Geometry> pages, Set<Remark> remarks)
    implements Serializable {
  private static final COSName GRAPHICS = COSName.getPDFName("Graphics");

  /** Everything but the streams, which the service holds as objects many times this size. */
  private static final long MAX_STRUCTURE_BYTES = 8L << 20;

  record Geometry(float width, float height, int rotation, boolean mirrored)
      implements Serializable {}

  /** Runs in the worker. */
  static ImportedPages read(byte[] file, DocumentFormat format, int maxPages)
      throws IOException, UnreadableFileException, UnprintableFileException {
    Set<Remark> remarks = EnumSet.noneOf(Remark.class);
    try (PDDocument target = new PDDocument()) {
      List<ImportedPage> pages =
          format == DocumentFormat.PDF
              ? PdfPages.of(file, maxPages, target, remarks)
              : PicturePages.of(file, maxPages, target, remarks);
      COSDictionary catalog = target.getDocumentCatalog().getCOSObject();
      catalog.setItem(GRAPHICS, new COSArray(pages.stream().map(ImportedPage::graphic).toList()));
      UnsynchronizedByteArrayOutputStream out = UnsynchronizedByteArrayOutputStream.builder().get();
      PdfObjectWriter writer = new PdfObjectWriter(out);
      writer.finish(catalog, new COSDictionary());
      if (writer.structureBytes() > MAX_STRUCTURE_BYTES) {
        throw new UnprintableFileException(Booklet.UnprintableReason.LARGE);
      }
      return new ImportedPages(
          out.toByteArray(),
          pages.stream()
              .map(
                  page ->
                      new Geometry(page.width(), page.height(), page.rotation(), page.mirrored()))
              .toList(),
          Set.copyOf(remarks));
    }
  }

  /** Runs in the service. The document is only in memory, so it needs no closing. */
  List<ImportedPage> open() throws IOException {
    COSArray all =
        Loader.loadPDF(graphics).getDocumentCatalog().getCOSObject().getCOSArray(GRAPHICS);
    List<ImportedPage> opened = new ArrayList<>();
    for (Geometry page : pages) {
      PDXObject graphic = PDXObject.createXObject(all.getObject(opened.size()), null);
      opened.add(
          new ImportedPage(graphic, page.width(), page.height(), page.rotation(), page.mirrored()));
    }
    return opened;
  }
}

package org.candour.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.candour.application.assurance.evidence.EvidenceArchive;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.files.OpenedFile;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.meetings.packs.PackService.OpenedPack;
import org.candour.application.records.subjectaccess.Bundle;
import org.candour.document.write.drawing.Drawing;
import org.candour.document.write.pdf.DocxWriter;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.PdfPrinter;
import org.candour.document.write.xlsx.SpreadsheetDownload;

/**
 * Builds the HTTP responses that stream a file to the user. Each is a download that is never cached
 * and never rendered as a page of this service.
 */
public final class DownloadResponses {
  private static final String PDF = "application/pdf";
  private static final DocxWriter WORD = new DocxWriter();

  /** Delays loading the fonts until the first PDF is printed. */
  private static final class PrinterHolder {
    static final PdfPrinter PRINTER = new PdfPrinter();
  }

  private DownloadResponses() {}

  /** Sends an attached file. */
  public static Response file(OpenedFile file) {
    return download(file.view().name(), file.type(), file::writeTo)
        .header(HttpHeaders.CONTENT_LENGTH, file.length().orElse(null))
        .build();
  }

  /** Sends a file that is waiting to be checked back to the person who uploaded it. */
  public static Response held(HeldFile file) {
    return download(file.name(), file.stored().type(), file.content().source()::writeTo).build();
  }

  /** Sends a published file under its public title. */
  public static Response published(
      String title, ReleaseRow.PublicFile file, StreamingOutput content) {
    return download(fileName(title, "." + file.extension()), file.mediaType(), content).build();
  }

  /** Sends a pack as a PDF. */
  public static Response pack(OpenedPack pack) {
    return download(fileName(pack.view().cover().title(), ".pdf"), PDF, pack.content()::writeTo)
        .build();
  }

  /** Sends a generated paper as a tagged PDF. */
  public static Response pdf(GeneratedPaper paper) {
    PdfPrinter printer = PrinterHolder.PRINTER;
    return download(fileName(paper.fileName(), ".pdf"), PDF, out -> printer.print(paper, out))
        .build();
  }

  /** Sends a generated paper as a Word document for the user to finish. */
  public static Response word(GeneratedPaper paper) {
    return download(
            fileName(paper.fileName(), ".docx"), DocxWriter.TYPE, out -> WORD.write(paper, out))
        .build();
  }

  public static Response pdfOrWord(String format, GeneratedPaper paper) {
    return format.equals("pdf") ? pdf(paper) : word(paper);
  }

  /** Sends a drawing as an SVG file. */
  public static Response svg(String name, Drawing drawing) {
    byte[] content = drawing.toSvg().getBytes(StandardCharsets.UTF_8);
    return download(fileName(name, ".svg"), "image/svg+xml", out -> out.write(content)).build();
  }

  /** Sends a list as an Excel workbook. */
  public static Response workbook(SpreadsheetDownload list) {
    return download(fileName(list.name(), ".xlsx"), SpreadsheetDownload.TYPE, list::writeTo)
        .build();
  }

  /** Sends a subject access bundle as a zip file. */
  public static Response bundle(Bundle bundle) {
    return download(bundle.fileName(), Bundle.TYPE, bundle::writeTo).build();
  }

  /** Sends the evidence for an inspector as a zip file. */
  public static Response evidence(EvidenceArchive archive) {
    return download(archive.fileName(), EvidenceArchive.TYPE, archive::writeTo).build();
  }

  private static Response.ResponseBuilder download(
      String name, String type, StreamingOutput content) {
    return Response.ok(content, type)
        .header(HttpHeaders.CONTENT_DISPOSITION, disposition(name))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store");
  }

  private static String fileName(String title, String extension) {
    return title.replaceAll("[/\\\\: ]+", " ").strip() + extension;
  }

  /**
   * Builds the header value with an ASCII file name for old clients and the full UTF-8 name for the
   * rest (RFC 6266).
   */
  static String disposition(String name) {
    String ascii = name.replaceAll("[^A-Za-z0-9._ -]", "_");
    String encoded =
        URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A");
    return "attachment; filename=\"" + ascii + "\"; filename*=UTF-8''" + encoded;
  }
}

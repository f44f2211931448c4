package org.candour.deploy.crawl;

import static org.candour.deploy.launch.Unchecked.unchecked;

import java.io.IOException;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/**
 * Reads a response as searchable text. It unpacks ZIP archives (exports, Word and Excel files),
 * decodes the Base64 values in them, and extracts the text of PDFs.
 */
final class UnzippingBodyHandler {
  /** A JSON string that is well-formed Base64. */
  private static final Pattern BASE64 = Pattern.compile("\"([A-Za-z0-9+/]{14,}={0,2})\"");

  private UnzippingBodyHandler() {}

  static BodyHandler<String> text() {
    return response ->
        BodySubscribers.mapping(
            BodySubscribers.ofByteArray(), body -> unchecked(() -> textOf(body)));
  }

  private static String textOf(byte[] content) throws IOException {
    String plain = new String(content, StandardCharsets.UTF_8);
    if (plain.startsWith("PK\3\4")) {
      return textOfArchive(content);
    }
    return plain.startsWith("%PDF-") ? textOfPdf(content) : plain;
  }

  private static String textOfArchive(byte[] archive) throws IOException {
    StringBuilder all = new StringBuilder();
    Path file = Files.createTempFile("walked", ".zip");
    Files.write(file, archive);
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String text = textOf(zip.getInputStream(entry).readAllBytes());
        all.append(entry.getName()).append('\n').append(text);
        all.append(entry.getName().contains(".json") ? decodedValues(text) : "");
      }
    } finally {
      Files.delete(file);
    }
    return all.toString();
  }

  private static String decodedValues(String json) {
    return BASE64
        .matcher(json)
        .results()
        .map(value -> value.group(1))
        .filter(value -> value.length() % 4 == 0)
        .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))
        .collect(Collectors.joining("\n"));
  }

  private static String textOfPdf(byte[] pdf) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      return document.getDocumentInformation().getCOSObject()
          + new PDFTextStripper().getText(document);
    }
  }
}

package org.candour.deploy.benchmark.growth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.candour.deploy.launch.Unchecked.unchecked;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.deploy.launch.Http;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/** A successful response, which can be checked for the content that it should hold. */
record Answer(HttpResponse<byte[]> response) {
  private static final Pattern NOT_LETTERS = Pattern.compile("\\P{L}+");

  JsonNode json() {
    return Http.json(body());
  }

  /** Returns the text at a JSON pointer, which must exist. */
  String at(String pointer) {
    return json().requiredAt(pointer).asText();
  }

  Document html() {
    return Jsoup.parse(body(), response.uri().toString());
  }

  /** Fails unless the answer holds each of these phrases. */
  Answer holds(String... phrases) {
    String text = text().replaceAll("\\s+", " ");
    return lacking(Stream.of(phrases).filter(phrase -> !text.contains(phrase)).toList());
  }

  /** Fails unless the answer holds each of these words, of which there may be thousands. */
  Answer holdsWords(Collection<String> expected) {
    Set<String> words = NOT_LETTERS.splitAsStream(text()).collect(Collectors.toSet());
    return lacking(expected.stream().filter(word -> !words.contains(word)).toList());
  }

  /** Fails unless the answer, which is one page of a list, holds this many of the list's items. */
  Answer holdsAtLeast(int count, Collection<String> items) {
    String text = text();
    long found = items.stream().filter(text::contains).count();
    if (found < count) {
      throw new IllegalStateException(
          "%s holds %d generated items, not %d".formatted(response.uri().getPath(), found, count));
    }
    return this;
  }

  private Answer lacking(List<String> missing) {
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "%s lacks %d generated items, such as “%s”"
              .formatted(response.uri().getPath(), missing.size(), missing.get(0)));
    }
    return this;
  }

  private String body() {
    return new String(response.body(), UTF_8);
  }

  private String text() {
    return Http.header(response, "Content-Type").startsWith("text/html")
        ? html().select("main").text()
        : unchecked(() -> textOf(response.body()));
  }

  /** Reads a PDF, plain text, or every part of a zip such as a Word file. */
  private static String textOf(byte[] file) throws IOException {
    String start = new String(file, 0, Math.min(4, file.length), UTF_8);
    if (start.equals("%PDF")) {
      try (PDDocument pdf = Loader.loadPDF(file)) {
        return new PDFTextStripper().getText(pdf);
      }
    }
    if (!start.startsWith("PK")) {
      return new String(file, UTF_8);
    }
    StringBuilder text = new StringBuilder();
    try (ZipInputStream parts = new ZipInputStream(new ByteArrayInputStream(file))) {
      while (parts.getNextEntry() != null) {
        text.append(textOf(parts.readAllBytes())).append(' ');
      }
    }
    return text.toString();
  }
}

package org.candour.deploy.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads the body of a downloaded Word document, with its markup. */
public final class WordXml {
  private WordXml() {}

  public static String of(byte[] file) throws IOException {
    try (ZipInputStream parts = new ZipInputStream(new ByteArrayInputStream(file))) {
      ZipEntry part = parts.getNextEntry();
      while (!part.getName().equals("word/document.xml")) {
        part = parts.getNextEntry();
      }
      return new String(parts.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

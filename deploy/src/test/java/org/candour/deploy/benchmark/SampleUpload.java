package org.candour.deploy.benchmark;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** A file to upload. Its parts may repeat, so that a large file needs little memory. */
record SampleUpload(List<byte[]> parts) {
  private static final int MEGABYTE = 1 << 20;

  static SampleUpload of(byte[] whole) {
    return new SampleUpload(List.of(whole));
  }

  /** Returns random bytes that begin and end like a PDF. */
  static SampleUpload noise(int megabytes) {
    byte[] start = "%PDF-1.7\n".getBytes(StandardCharsets.US_ASCII);
    byte[] end = "\n%%EOF\n".getBytes(StandardCharsets.US_ASCII);
    byte[] noise = new byte[MEGABYTE];
    new Random(1).nextBytes(noise);
    List<byte[]> parts = new ArrayList<>(List.of(start));
    parts.addAll(Collections.nCopies(megabytes - 1, noise));
    parts.add(new byte[MEGABYTE - start.length - end.length]);
    parts.add(end);
    return new SampleUpload(parts);
  }

  long length() {
    return parts.stream().mapToLong(part -> part.length).sum();
  }

  InputStream open() {
    return new SequenceInputStream(
        Collections.enumeration(parts.stream().map(ByteArrayInputStream::new).toList()));
  }

  String hash() throws IOException {
    return hash(open());
  }

  static String hash(InputStream file) throws IOException {
    try (file) {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      byte[] buffer = new byte[MEGABYTE];
      for (int read = file.read(buffer); read >= 0; read = file.read(buffer)) {
        digest.update(buffer, 0, read);
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}

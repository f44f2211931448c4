package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import org.candour.proof.ByteString;

/**
 * A published version of a partnership's framework: the text as published, and its SHA-256 hash.
 */
public record StoredFramework(
    int version, LocalDate inForceFrom, ByteString text, ByteString sha256, Instant publishedAt) {

  /** The order in which versions take effect. */
  public static final Comparator<StoredFramework> IN_ORDER =
      Comparator.comparing(StoredFramework::inForceFrom).thenComparing(StoredFramework::version);
}

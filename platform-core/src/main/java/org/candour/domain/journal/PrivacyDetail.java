package org.candour.domain.journal;

import java.util.Optional;
import java.util.stream.Stream;

/** A part of the privacy notice that only the partnership can supply. */
public enum PrivacyDetail {
  CONTROLLER("privacy-controller", "Data controller", true),
  OFFICER("privacy-officer", "Data protection officer", true),
  LAWFUL_BASIS("privacy-basis", "Lawful basis", true),
  SHARED_WITH("privacy-sharing", "Who else information is shared with", false),
  FULL_NOTICE("privacy-link", "Link to the full privacy notice", false);

  /** The maximum length of a detail, in characters. */
  public static final int MAX_LENGTH = 2_000;

  private final String key;
  private final String label;
  private final boolean required;

  PrivacyDetail(String key, String label, boolean required) {
    this.key = key;
    this.label = label;
    this.required = required;
  }

  public static Optional<PrivacyDetail> of(String key) {
    return Stream.of(values()).filter(detail -> detail.key.equals(key)).findFirst();
  }

  /** Returns the stored key of its answer, which also names its form control. */
  public String key() {
    return key;
  }

  public String label() {
    return label;
  }

  /** Whether the notice is incomplete without it. */
  public boolean required() {
    return required;
  }
}

package org.candour.domain.quorum;

import java.util.Optional;
import java.util.Set;

/**
 * A subset of a body's seats: those with a tag, those without it, or all.
 *
 * @param others whether it selects the seats without the tag
 * @param label the holders' name, such as "the statutory partners"; empty for all seats
 */
public record SeatClass(Optional<String> tag, boolean others, String label) {
  public static SeatClass every() {
    return new SeatClass(Optional.empty(), false, "");
  }

  /** Selects the seats with the tag. */
  public static SeatClass tagged(String tag, String label) {
    return new SeatClass(Optional.of(tag), false, label);
  }

  /** Selects the seats without the tag. */
  public static SeatClass others(String tag, String label) {
    return new SeatClass(Optional.of(tag), true, label);
  }

  /** Returns whether a seat with these tags is in the subset. */
  public boolean includes(Set<String> seatTags) {
    return tag.map(t -> seatTags.contains(t) != others).orElse(true);
  }

  /**
   * Describes the subset: "places", "places for the statutory partners", "places for members other
   * than the statutory partners".
   */
  public String displayText() {
    return tag.map(t -> "places for " + (others ? "members other than " : "") + label)
        .orElse("places");
  }
}

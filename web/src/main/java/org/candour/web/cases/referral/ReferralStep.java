package org.candour.web.cases.referral;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One page of a referral.
 *
 * @param number the person or entry that it is about; the first subject is 0
 * @param list the control of the list that an entry belongs to; otherwise empty
 */
record ReferralStep(Kind kind, int number, String list) {
  static final ReferralStep YOU = of(Kind.YOU, 0);
  static final ReferralStep FAMILY = of(Kind.FAMILY, 0);
  static final ReferralStep FILES = of(Kind.FILES, 0);

  private static final Pattern SLUG =
      Pattern.compile("([a-z]+)(?:-([0-9]{1,4})(?:-([a-z0-9-]+))?)?");

  /** What a page asks for. */
  enum Kind {
    YOU,
    PEOPLE,
    FAMILY,
    DETAILS,
    RELATIVE,
    HAPPENED,
    ENTRY,
    FILES
  }

  static ReferralStep of(Kind kind, int number) {
    return new ReferralStep(kind, number, "");
  }

  static Optional<ReferralStep> parse(String slug) {
    Matcher parts = SLUG.matcher(slug);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int number = Integer.parseInt(Objects.requireNonNullElse(parts.group(2), "0"));
    String list = Objects.requireNonNullElse(parts.group(3), "");
    return Stream.of(Kind.values())
        .filter(
            kind ->
                kind.name().equalsIgnoreCase(parts.group(1))
                    && list.isEmpty() != (kind == Kind.ENTRY))
        .findFirst()
        .map(kind -> new ReferralStep(kind, number, list));
  }

  /** Returns the last segment of its URL. */
  String slug() {
    return kind.name().toLowerCase(Locale.ROOT)
        + (number > 0 || kind == Kind.PEOPLE ? "-" + number : "")
        + (list.isEmpty() ? "" : "-" + list);
  }

  ReferralSection section() {
    return switch (kind) {
      case YOU -> ReferralSection.YOU;
      case PEOPLE -> ReferralSection.PEOPLE;
      case FAMILY, DETAILS, RELATIVE -> ReferralSection.FAMILY;
      case HAPPENED, ENTRY -> ReferralSection.HAPPENED;
      case FILES -> ReferralSection.FILES;
    };
  }

  /** Whether Continue and Back lead to it. The other pages are opened from a list. */
  boolean isOnMainPath() {
    return kind == Kind.HAPPENED || (number == 0 && kind != Kind.DETAILS && kind != Kind.FILES);
  }

  /** Returns the prefix of an entry's controls. */
  String entryPrefix() {
    return list + "-" + number + "-";
  }
}

package org.candour.deploy.database;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of MariaDB, such as 11.4.5. Its first two numbers are its series. */
record MariaDbVersion(int major, int minor, int patch) {
  static final MariaDbVersion OLDEST_SUPPORTED = new MariaDbVersion(11, 4, 0);

  /** Enterprise builds have a fourth number, as in {@code 11.4.5-3-MariaDB}. */
  private static final Pattern WRITTEN =
      Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})\\.([0-9]{1,4})(-[0-9]+)?-MariaDB");

  private static final Comparator<MariaDbVersion> ORDER =
      Comparator.comparingInt(MariaDbVersion::major)
          .thenComparingInt(MariaDbVersion::minor)
          .thenComparingInt(MariaDbVersion::patch);

  /** Finds the version in a server's description of itself. MySQL's has none. */
  static Optional<MariaDbVersion> in(String text) {
    Matcher found = WRITTEN.matcher(text);
    if (!found.find()) {
      return Optional.empty();
    }
    return Optional.of(
        new MariaDbVersion(
            Integer.parseInt(found.group(1)),
            Integer.parseInt(found.group(2)),
            Integer.parseInt(found.group(3))));
  }

  boolean isBefore(MariaDbVersion other) {
    return ORDER.compare(this, other) < 0;
  }

  String series() {
    return major + "." + minor;
  }

  @Override
  public String toString() {
    return series() + "." + patch;
  }
}

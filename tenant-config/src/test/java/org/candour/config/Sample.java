package org.candour.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.candour.domain.tenancy.PartnershipId;

/** Selects a fixed sample of a test's inputs, or all of them in {@code deploy/test whole}. */
public final class Sample {
  private static final boolean WHOLE = Boolean.getBoolean("candour.test.whole");
  private static final long SEED = 20260318L;

  private Sample() {}

  /** Returns the size or interval for the suite that is running. */
  public static int size(int inShortSuite, int inWholeSuite) {
    return WHOLE ? inWholeSuite : inShortSuite;
  }

  /** Samples inputs, which must come in the same order in every run. */
  public static <T> List<T> of(int count, Collection<T> inputs) {
    List<T> all = new ArrayList<>(inputs);
    if (WHOLE || all.size() <= count) {
      return all;
    }
    Collections.shuffle(all, new Random(SEED));
    return all.subList(0, count);
  }

  /** Samples the bundled partnerships by taking the one with the shortest framework. */
  public static List<PartnershipId> partnerships() {
    return BundledFrameworks.partnerships().stream()
        .sorted(Comparator.comparingInt(partnership -> BundledFrameworks.text(partnership).length))
        .limit(size(1, Integer.MAX_VALUE))
        .toList();
  }
}

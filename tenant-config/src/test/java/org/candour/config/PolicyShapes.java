package org.candour.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyPath;

/**
 * Test fixture: thins out the parts of a policy that the same code handles. A policy has hundreds
 * of questions, for example, and what holds for a few of them holds for the rest.
 */
public final class PolicyShapes {
  private static final long SEED = 20260318L;

  private PolicyShapes() {}

  /** Returns a path without its ids and indexes, such as {@code reviews.*.steps.*.limits}. */
  public static String of(String path) {
    PolicyPath shape = PolicyPath.ROOT;
    PolicyPath passed = PolicyPath.ROOT;
    for (String segment : PolicyPath.of(path).segments()) {
      if (segment.startsWith("[")) {
        passed = passed.item(0);
      } else {
        shape = shape.child(FrameworkSchema.isKeyedById(passed) ? "*" : segment);
        passed = passed.child(segment);
      }
    }
    return shape.text();
  }

  /** Returns up to {@code count} inputs of each shape, in an order that is fixed but mixed. */
  public static <T> List<T> fewOfEach(int count, Collection<T> inputs, Function<T, String> shape) {
    List<T> mixed = new ArrayList<>(inputs);
    Collections.shuffle(mixed, new Random(SEED));
    Map<String, Integer> seen = new HashMap<>();
    List<T> few = new ArrayList<>();
    for (T input : mixed) {
      if (seen.merge(shape.apply(input), 1, Integer::sum) <= count) {
        few.add(input);
      }
    }
    return few;
  }
}

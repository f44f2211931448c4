package org.candour.deploy.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The source of every choice, so that a seed repeats a run.
 *
 * @param words present in a thorough run, whose people answer every question that takes text with a
 *     word of its own, and also take tasks that are queued behind another
 */
record Dice(Random random, Optional<UniqueWords> words) {
  Dice(Random random) {
    this(random, Optional.empty());
  }

  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  <T> List<T> shuffled(Collection<T> choices) {
    List<T> all = new ArrayList<>(choices);
    Collections.shuffle(all, random);
    return all;
  }

  boolean isThorough() {
    return words.isPresent();
  }
}

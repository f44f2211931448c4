package org.candour.application.common.identifiers;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.engine.matching.PhraseSet;

/**
 * Picks out the few of many {@link DistinctiveSearch}es that are worth running on a text, so that
 * checking a text costs about the same however many cases there are.
 */
public final class DistinctiveIndex {
  private final int size;
  private final Map<String, List<Integer>> byClue = new HashMap<>();
  private final PhraseSet clues;

  public DistinctiveIndex(List<DistinctiveSearch> searches) {
    size = searches.size();
    for (int position = 0; position < size; position++) {
      for (String clue : searches.get(position).clues().toList()) {
        byClue.computeIfAbsent(clue, unseen -> new ArrayList<>()).add(position);
      }
    }
    clues = new PhraseSet(byClue.keySet());
  }

  /** Returns the positions of the searches that may have a hit. The others have none. */
  public BitSet candidates(IndexedText text) {
    BitSet positions = new BitSet();
    if (DistinctiveSearch.isPlain(text)) {
      for (String clue : clues.foundIn(text.words)) {
        byClue.getOrDefault(clue, List.of()).forEach(positions::set);
      }
    } else {
      positions.set(0, size);
    }
    return positions;
  }
}

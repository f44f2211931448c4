package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.storage.Stored;

/** An event about an audit sample of cases. */
public sealed interface SamplingEvent extends JournalEvent {
  /**
   * A scrutineer drew a sample of cases for an audit. The event has everything needed to reproduce
   * the draw.
   *
   * @param seed the seed that determined the order, as given
   * @param size the number of cases requested
   * @param concept the kind of review, in shared terms; empty means any
   * @param from the first referral date included
   * @param to the last referral date included
   * @param population the number of eligible cases
   * @param populationHash the SHA-256 of their references in order, each followed by a newline, in
   *     hex
   * @param drawn the references of the sampled cases, in draw order
   * @param audit the reference of the audit that it was drawn for, from decided reviews only
   */
  @Stored("sample-drawn")
  record SampleDrawn(
      String seed,
      int size,
      Optional<String> concept,
      LocalDate from,
      LocalDate to,
      int population,
      String populationHash,
      List<String> drawn,
      Optional<String> audit)
      implements SamplingEvent {

    /** Creates a sample that belongs to no audit. */
    public SampleDrawn(
        String seed,
        int size,
        Optional<String> concept,
        LocalDate from,
        LocalDate to,
        int population,
        String populationHash,
        List<String> drawn) {
      this(seed, size, concept, from, to, population, populationHash, drawn, Optional.empty());
    }

    /** The components that are withheld together. */
    public static final Set<String> FIGURES = Set.of("size", "population", "populationHash");

    public SampleDrawn {
      drawn = List.copyOf(drawn);
    }

    /**
     * Returns a copy with only these cases and with {@link #FIGURES} zeroed or blank, for a user
     * who may not know how many other cases exist.
     */
    public SampleDrawn withholding(List<String> shown) {
      return new SampleDrawn(seed, 0, concept, from, to, 0, "", shown, audit);
    }

    /**
     * Returns whether the figures are withheld. A recorded sample always has a population, so a
     * blank hash is unambiguous.
     */
    public boolean withheld() {
      return populationHash.isEmpty();
    }
  }
}

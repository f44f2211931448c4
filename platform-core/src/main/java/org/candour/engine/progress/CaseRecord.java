package org.candour.engine.progress;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.ruling.FactsAnswered;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.History;
import org.candour.journal.Happening;
import org.candour.journal.Happening.CaseOpened;
import org.candour.journal.Happening.FactsRecorded;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.pathway.ReviewType;

/** A case's journal indexed in one pass: its current facts and the entries of each review. */
public final class CaseRecord {
  private final List<KnownEntry> all;
  private final Map<String, Value> facts = new HashMap<>();
  private final Facts asFacts;
  private final Map<String, Long> factPlaces = new HashMap<>();
  private final Map<String, ReviewRecord> reviews = new LinkedHashMap<>();
  private Optional<String> reference = Optional.empty();
  private Optional<ReviewRecord> itself = Optional.empty();

  public CaseRecord(Instant knownAt, CaseFile caseFile) {
    all = KnownEntry.upTo(knownAt, caseFile.journal());
    all.stream().filter(KnownEntry::stands).forEach(known -> read(known, caseFile.frameworks()));
    asFacts = new Facts(facts);
  }

  private void read(KnownEntry known, History frameworks) {
    Happening what = known.what();
    frameworks
        .version(known.entry().stamp().framework())
        .ifPresent(f -> learn(FactsAnswered.in(what, f), known));
    if (what instanceof CaseOpened opened) {
      reference = Optional.of(opened.reference());
      itself = Optional.of(ReviewRecord.ofCase(known));
    } else if (what instanceof FactsRecorded) {
      learn(what.answers(), known);
    } else if (what instanceof ReviewOpened opened) {
      if (reviews.isEmpty()) {
        itself = itself.map(its -> its.referred(known));
      }
      reviews.put(opened.review(), new ReviewRecord(known, opened));
    } else if (what instanceof GoesByVersion it) {
      itself.ifPresent(its -> its.goesBy(it.version()));
      it.reviews().forEach(id -> review(id).ifPresent(its -> its.goesBy(it.version())));
    } else {
      ReviewRecord.reviewOf(what)
          .flatMap(this::review)
          .ifPresent(
              review -> {
                review.add(known);
                new Involving(frameworks).by(known, review).ifPresent(review.involved()::add);
              });
    }
  }

  /** Records the facts answered by an entry, as interpreted by the version that validated it. */
  private void learn(Map<String, Value> said, KnownEntry known) {
    facts.putAll(said);
    said.keySet().forEach(fact -> factPlaces.put(fact, known.place()));
  }

  public Facts facts() {
    return asFacts;
  }

  /** Returns the sequence number of the entry that last set this fact, or 0 if none did. */
  long placeOf(String fact) {
    return factPlaces.getOrDefault(fact, 0L);
  }

  public Optional<String> reference() {
    return reference;
  }

  /** Finds a review, or the case itself. */
  public Optional<ReviewRecord> review(String id) {
    return id.equals(ReviewType.OF_CASE) ? itself : Optional.ofNullable(reviews.get(id));
  }

  /** Returns the record of the case's own duties, or empty before the case is opened. */
  public Optional<ReviewRecord> itself() {
    return itself;
  }

  public List<ReviewRecord> reviews() {
    return new ArrayList<>(reviews.values());
  }

  public List<KnownEntry> all() {
    return all;
  }
}

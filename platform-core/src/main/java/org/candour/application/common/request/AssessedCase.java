package org.candour.application.common.request;

import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.candour.application.common.projection.DerivedCase;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.tasks.Task;
import org.jspecify.annotations.Nullable;

/**
 * One exact input of the engine, with its results for as long as time cannot change them.
 *
 * <p>Requests share it without locking. Two that arrive together may both compute a result, and
 * either is kept.
 */
final class AssessedCase {
  private record ReaderKey(PersonId reader, Class<?> type) {}

  private record Results(
      Assessment assessment, List<Task> tasks, Instant until, Map<ReaderKey, Object> byReader) {
    boolean covers(Instant now) {
      return !now.isBefore(assessment.about()) && now.isBefore(until);
    }
  }

  private final CaseInputs inputs;
  private final CaseFile caseFile;
  private final CaseSize size;
  private final StatsCounter counter;
  private final Consumer<AssessedCase> onResize;
  private volatile @Nullable Results results;

  AssessedCase(
      String id,
      CaseInputs inputs,
      List<JournalEntry> entries,
      StatsCounter counter,
      Consumer<AssessedCase> onResize) {
    this.inputs = inputs;
    this.caseFile =
        new CaseFile(
            JournalSubject.ofCase(id),
            entries,
            inputs.frameworks(),
            inputs.calendar(),
            inputs.appointments());
    this.size = CaseSize.of(entries, inputs.values());
    this.counter = counter;
    this.onResize = onResize;
  }

  CaseInputs inputs() {
    return inputs;
  }

  CaseFile caseFile() {
    return caseFile;
  }

  /** Returns the assessment of the case as known at this instant. */
  Assessment at(Instant now) {
    Results known = results;
    if (known != null && known.covers(now)) {
      counter.recordHits(1);
      return known.assessment().advancedTo(now);
    }
    counter.recordMisses(1);
    Assessment fresh = Engine.assess(caseFile, now, now);
    results =
        new Results(
            fresh,
            new DerivedCase(caseFile, fresh).tasks(),
            Engine.validUntil(caseFile, fresh),
            new ConcurrentHashMap<>());
    onResize.accept(this);
    return fresh;
  }

  /** Adds the tasks to an assessment from {@link #at}, sharing them for as long as it is valid. */
  DerivedCase derived(Assessment assessment) {
    Results known = results;
    return known != null && known.covers(assessment.about())
        ? new DerivedCase(caseFile, assessment, known.tasks())
        : new DerivedCase(caseFile, assessment);
  }

  /**
   * Returns a reader's one result of a type, which is kept with the assessment for this instant.
   */
  <T> T forReader(PersonId reader, Class<T> type, Instant now, Supplier<T> derivation) {
    Results known = results;
    if (known == null || !known.covers(now)) {
      return derivation.get();
    }
    ReaderKey key = new ReaderKey(reader, type);
    Object result = known.byReader().get(key);
    if (result == null) {
      result = derivation.get();
      known.byReader().put(key, result);
      onResize.accept(this);
    }
    return type.cast(result);
  }

  long estimatedBytes() {
    Results known = results;
    return known == null
        ? size.beforeAssessment()
        : size.with(known.assessment(), known.byReader().size());
  }
}

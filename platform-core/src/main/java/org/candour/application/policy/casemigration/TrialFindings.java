package org.candour.application.policy.casemigration;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.candour.domain.rule.Reason;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.engine.dryrun.CaseTrialResult;
import org.candour.proof.ByteString;

/**
 * The findings of a dry run so far. They name steps and rules, but contain no case facts. They are
 * stored as JSON, so the components keep their names.
 *
 * @param there the number of cases that already use the version or are concluded
 * @param same the cases for which nothing changes
 * @param changes each distinct difference, with the cases it affects
 * @param staying each reason a case cannot be migrated now, with the cases it affects
 */
record TrialFindings(int there, List<Hit> same, List<Change> changes, List<Staying> staying) {
  private static final ObjectMapper JSON =
      JsonMapper.builder().addModule(new Jdk8Module()).addModule(new JavaTimeModule()).build();

  /** An affected case, with its deadline before and after. */
  record Hit(String id, String reference, Optional<LocalDate> from, Optional<LocalDate> to) {}

  /** A difference and the cases it affects. The owner is included only if that is what changes. */
  record Change(Difference what, List<Hit> hits) {}

  /** A difference, independent of any case. */
  record Difference(
      CaseDifference.Kind kind,
      String review,
      String step,
      String rule,
      String owes,
      String by,
      boolean overdue) {
    static Difference of(CaseDifference caseDifference) {
      boolean others = caseDifference.kind() == CaseDifference.Kind.OWED_BY_OTHERS;
      return new Difference(
          caseDifference.kind(),
          caseDifference.review(),
          caseDifference.step(),
          caseDifference.rule(),
          others ? caseDifference.owes() : "",
          caseDifference.by(),
          caseDifference.overdue());
    }
  }

  /** The reason some cases cannot be migrated, with its remedy. */
  record Staying(String says, String remedy, List<Hit> hits) {}

  static TrialFindings empty() {
    return new TrialFindings(0, List.of(), List.of(), List.of());
  }

  /** The forecast for one case. */
  record OfCase(String id, String reference, CaseTrialResult foretold) {}

  /** Returns a copy with the given cases added. */
  TrialFindings plus(List<OfCase> cases) {
    int already = there;
    List<Hit> unchanged = new ArrayList<>(same);
    Map<Difference, Map<String, Hit>> changed = new LinkedHashMap<>();
    changes.forEach(change -> change.hits().forEach(hit -> add(changed, change.what(), hit)));
    Map<List<String>, List<Hit>> stay = new LinkedHashMap<>();
    staying.forEach(
        staying -> stay.put(List.of(staying.says(), staying.remedy()), list(staying.hits())));
    for (OfCase ofCase : cases) {
      CaseTrialResult forecast = ofCase.foretold();
      Hit plain = new Hit(ofCase.id(), ofCase.reference(), Optional.empty(), Optional.empty());
      if (forecast.there()) {
        already++;
      } else if (!forecast.against().isEmpty()) {
        forecast
            .against()
            .forEach(
                r -> stay.computeIfAbsent(messageAndRemedy(r), w -> new ArrayList<>()).add(plain));
      } else if (forecast.differences().isEmpty()) {
        unchanged.add(plain);
      }
      forecast
          .differences()
          .forEach(
              caseDifference ->
                  add(
                      changed,
                      Difference.of(caseDifference),
                      new Hit(
                          ofCase.id(),
                          ofCase.reference(),
                          caseDifference.from(),
                          caseDifference.to())));
    }
    return new TrialFindings(
        already,
        unchanged,
        changed.entrySet().stream()
            .map(entry -> new Change(entry.getKey(), List.copyOf(entry.getValue().values())))
            .toList(),
        stay.entrySet().stream()
            .map(
                entry ->
                    new Staying(entry.getKey().get(0), entry.getKey().get(1), entry.getValue()))
            .toList());
  }

  private static List<Hit> list(List<Hit> hits) {
    return new ArrayList<>(hits);
  }

  private static List<String> messageAndRemedy(Reason reason) {
    return List.of(reason.message(), reason.remedy().orElse(""));
  }

  /** Counts a case once, even if the same difference applies to several agencies. */
  private static void add(Map<Difference, Map<String, Hit>> all, Difference difference, Hit hit) {
    all.computeIfAbsent(difference, key -> new LinkedHashMap<>()).putIfAbsent(hit.id(), hit);
  }

  /** Returns a copy that counts the given cases as migrated. */
  TrialFindings without(Set<String> moved) {
    int gone = (int) movable().keySet().stream().filter(moved::contains).count();
    return new TrialFindings(
        there + gone,
        left(same, moved),
        changes.stream()
            .map(change -> new Change(change.what(), left(change.hits(), moved)))
            .filter(change -> !change.hits().isEmpty())
            .toList(),
        staying.stream()
            .map(
                staying ->
                    new Staying(staying.says(), staying.remedy(), left(staying.hits(), moved)))
            .filter(staying -> !staying.hits().isEmpty())
            .toList());
  }

  private static List<Hit> left(List<Hit> hits, Set<String> moved) {
    return hits.stream().filter(hit -> !moved.contains(hit.id())).toList();
  }

  /** Returns the references of the cases that can be migrated, by case id. */
  Map<String, String> movable() {
    Map<String, String> all = new LinkedHashMap<>();
    same.forEach(hit -> all.put(hit.id(), hit.reference()));
    changes.forEach(change -> change.hits().forEach(hit -> all.put(hit.id(), hit.reference())));
    staying.forEach(reason -> reason.hits().forEach(hit -> all.remove(hit.id())));
    return all;
  }

  /** Whether it showed this change to a case, although the dates may since have moved on. */
  boolean foresaw(String caseId, CaseDifference actual) {
    // A lost quorum comes of staying, and the move is its remedy.
    return actual.kind() == CaseDifference.Kind.NO_QUORUM
        || changes.stream()
            .filter(
                change ->
                    change.what().kind() == actual.kind()
                        && change.what().review().equals(actual.review())
                        && change.what().step().equals(actual.step()))
            .anyMatch(change -> change.hits().stream().anyMatch(hit -> hit.id().equals(caseId)));
  }

  ByteString serialise() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      JSON.writeValue(out, this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ByteString.of(bytes.toByteArray());
  }

  static TrialFindings read(ByteString written) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(written.array()))) {
      return JSON.readValue(in, TrialFindings.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package org.candour.casework.moves;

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
import org.candour.engine.trial.CaseTried;
import org.candour.engine.trial.Difference;
import org.candour.proof.Octets;
import org.candour.rule.Reason;

/**
 * The findings of a dry run so far. They name steps and rules, but contain no case facts.
 *
 * @param there the number of cases that already use the version or are concluded
 * @param same the cases for which nothing changes
 * @param changes each distinct difference, with the cases it affects
 * @param staying each reason a case cannot be migrated now, with the cases it affects
 */
record Found(int there, List<Hit> same, List<Change> changes, List<Staying> staying) {
  private static final ObjectMapper JSON =
      JsonMapper.builder().addModule(new Jdk8Module()).addModule(new JavaTimeModule()).build();

  /** An affected case, with its deadline before and after. */
  record Hit(String id, String reference, Optional<LocalDate> from, Optional<LocalDate> to) {}

  /** A difference and the cases it affects. The owner is included only if that is what changes. */
  record Change(What what, List<Hit> hits) {}

  /** A difference, independent of any case. */
  record What(
      Difference.Kind kind,
      String review,
      String step,
      String rule,
      String owes,
      String by,
      boolean overdue) {
    static What of(Difference its) {
      boolean others = its.kind() == Difference.Kind.OWED_BY_OTHERS;
      return new What(
          its.kind(),
          its.review(),
          its.step(),
          its.rule(),
          others ? its.owes() : "",
          its.by(),
          its.overdue());
    }
  }

  /** The reason some cases cannot be migrated, with its remedy. */
  record Staying(String says, String remedy, List<Hit> hits) {}

  static Found nothing() {
    return new Found(0, List.of(), List.of(), List.of());
  }

  /** The forecast for one case. */
  record OfCase(String id, String reference, CaseTried foretold) {}

  /** Returns a copy with the given cases added. */
  Found and(List<OfCase> cases) {
    int already = there;
    List<Hit> unchanged = new ArrayList<>(same);
    Map<What, Map<String, Hit>> changed = new LinkedHashMap<>();
    changes.forEach(its -> its.hits().forEach(hit -> add(changed, its.what(), hit)));
    Map<List<String>, List<Hit>> stay = new LinkedHashMap<>();
    staying.forEach(its -> stay.put(List.of(its.says(), its.remedy()), list(its.hits())));
    for (OfCase one : cases) {
      CaseTried foretold = one.foretold();
      Hit plain = new Hit(one.id(), one.reference(), Optional.empty(), Optional.empty());
      if (foretold.there()) {
        already++;
      } else if (!foretold.against().isEmpty()) {
        foretold
            .against()
            .forEach(r -> stay.computeIfAbsent(words(r), w -> new ArrayList<>()).add(plain));
      } else if (foretold.differences().isEmpty()) {
        unchanged.add(plain);
      } else {
        foretold
            .differences()
            .forEach(
                its ->
                    add(
                        changed,
                        What.of(its),
                        new Hit(one.id(), one.reference(), its.from(), its.to())));
      }
    }
    return new Found(
        already,
        unchanged,
        changed.entrySet().stream()
            .map(its -> new Change(its.getKey(), List.copyOf(its.getValue().values())))
            .toList(),
        stay.entrySet().stream()
            .map(its -> new Staying(its.getKey().get(0), its.getKey().get(1), its.getValue()))
            .toList());
  }

  private static List<Hit> list(List<Hit> hits) {
    return new ArrayList<>(hits);
  }

  private static List<String> words(Reason reason) {
    return List.of(reason.says(), reason.remedy().orElse(""));
  }

  /** Counts a case once, even if the same difference applies to several agencies. */
  private static void add(Map<What, Map<String, Hit>> all, What what, Hit hit) {
    all.computeIfAbsent(what, w -> new LinkedHashMap<>()).putIfAbsent(hit.id(), hit);
  }

  /** Returns a copy that counts the given cases as migrated. */
  Found without(Set<String> moved) {
    int gone = (int) movable().keySet().stream().filter(moved::contains).count();
    return new Found(
        there + gone,
        left(same, moved),
        changes.stream()
            .map(its -> new Change(its.what(), left(its.hits(), moved)))
            .filter(its -> !its.hits().isEmpty())
            .toList(),
        staying.stream()
            .map(its -> new Staying(its.says(), its.remedy(), left(its.hits(), moved)))
            .filter(its -> !its.hits().isEmpty())
            .toList());
  }

  private static List<Hit> left(List<Hit> hits, Set<String> moved) {
    return hits.stream().filter(hit -> !moved.contains(hit.id())).toList();
  }

  /** Returns the references of the cases that can be migrated, by case id. */
  Map<String, String> movable() {
    Map<String, String> all = new LinkedHashMap<>();
    same.forEach(hit -> all.put(hit.id(), hit.reference()));
    changes.forEach(its -> its.hits().forEach(hit -> all.put(hit.id(), hit.reference())));
    return all;
  }

  Octets written() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      JSON.writeValue(out, this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Octets.of(bytes.toByteArray());
  }

  static Found read(Octets written) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(written.array()))) {
      return JSON.readValue(in, Found.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package org.candour.config.review;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.BundledFrameworks;
import org.candour.config.TemplateCatalogue;
import org.candour.config.UploadContext;
import org.candour.config.edit.OriginMarker;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChanges;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/** A valid draft beside the version that it amends. */
public final class DraftComparison {
  /** Every page of a draft with a merger needs the same merged base, which is slow to build. */
  private static final AtomicReference<@Nullable Merged> LAST_MERGED = new AtomicReference<>();

  private final ParsedDraft base;
  private final ParsedDraft draft;
  private final ParsedDraft merged;
  private @Nullable List<PolicyChanges.Changed> sentences;
  private @Nullable List<Obstacle> obstacles;

  private DraftComparison(ParsedDraft base, ParsedDraft draft) {
    this.base = base;
    this.draft = draft;
    this.merged = withMergers(base, OrganisationMerge.between(base.text().orElseThrow(), text()));
  }

  private record Merged(String base, List<OrganisationMerge> mergers, ParsedDraft result) {}

  /** Applies a draft's mergers to its base version, so that only its other changes differ. */
  private static ParsedDraft withMergers(ParsedDraft base, List<OrganisationMerge> mergers) {
    if (mergers.isEmpty()) {
      return base;
    }
    EditablePolicy text = base.text().orElseThrow();
    Merged last = LAST_MERGED.get();
    if (last != null && last.mergers().equals(mergers) && last.base().equals(text.yaml())) {
      return last.result();
    }
    ParsedDraft parsed =
        ParsedDraft.of(OrganisationMerge.applyAll(text, mergers), UploadContext.unknown());
    ParsedDraft result = isValid(parsed) ? parsed : base;
    LAST_MERGED.set(new Merged(text.yaml(), mergers, result));
    return result;
  }

  /** Compares two parsed texts; empty while either has errors. */
  public static Optional<DraftComparison> of(ParsedDraft base, ParsedDraft draft) {
    return isValid(base) && isValid(draft)
        ? Optional.of(new DraftComparison(base, draft))
        : Optional.empty();
  }

  public static Optional<DraftComparison> of(String base, String draft) {
    return of(
        ParsedDraft.of(base, UploadContext.unknown()),
        ParsedDraft.of(draft, UploadContext.unknown()));
  }

  private static boolean isValid(ParsedDraft parsed) {
    return parsed.framework().isPresent()
        && parsed.policy().isPresent()
        && parsed.text().isPresent();
  }

  /** Returns the national rules that the draft weakens or removes. */
  public List<Departure> departures() {
    return new NationalRules(this).departures(obstacles());
  }

  List<Obstacle> obstacles() {
    if (obstacles == null) {
      obstacles = ObstacleFinder.in(this);
    }
    return obstacles;
  }

  /** Returns the rules whose wording the draft leaves at odds with their settings. */
  public List<WordingMismatch> mismatches() {
    PlainPolicy before = base.policy().orElseThrow();
    PlainPolicy now = draft.policy().orElseThrow();
    // A merger can shorten a quorum, so it is not left out here.
    return WordingMismatch.between(
        before,
        now,
        text(),
        OrganisationMerge.between(base.text().orElseThrow(), text()).isEmpty()
            ? sentences()
            : PolicyChanges.between(before, now).all());
  }

  /** Returns one line for each edit, grouped by what it does. */
  public Map<ChangeLine.Kind, List<ChangeLine>> changes(Optional<LiveCaseEffects> effects) {
    return ChangeLine.grouped(new ChangeFinder(this).all(), effects);
  }

  /** Returns one line for each edit, additions first. */
  public List<ChangeLine> lines(Optional<LiveCaseEffects> effects) {
    return ChangeLine.all(changes(effects));
  }

  /** Returns the template or bundled framework whose update the draft takes, if it takes one. */
  Optional<YamlLayout> update() {
    return editions().findFirst();
  }

  /** Returns the earlier editions of the {@link #update}, newest first. */
  Stream<YamlLayout> earlierEditions() {
    return editions().skip(1);
  }

  private Stream<YamlLayout> editions() {
    Optional<OriginMarker> had = OriginMarker.in(oldText().yaml());
    Optional<OriginMarker> taken =
        OriginMarker.in(text().yaml()).filter(marker -> !had.equals(Optional.of(marker)));
    Stream<String> texts =
        taken
            .map(
                marker ->
                    marker
                        .template()
                        .map(DraftComparison::editionsOf)
                        .orElseGet(() -> versionsOf(oldFramework().partnership())))
            .orElseGet(Stream::empty);
    return texts.flatMap(text -> YamlLayout.of(text).stream());
  }

  private static Stream<String> editionsOf(String template) {
    return TemplateCatalogue.ids().contains(template)
        ? Stream.concat(
            Stream.of(TemplateCatalogue.current(template).text()),
            downFrom(TemplateCatalogue.newestEdition() - 1)
                .flatMap(number -> TemplateCatalogue.edition(template, number).stream())
                .map(edition -> edition.text()))
        : Stream.empty();
  }

  private static Stream<String> versionsOf(PartnershipId partnership) {
    return BundledFrameworks.partnerships().contains(partnership)
        ? downFrom(BundledFrameworks.newestVersion(partnership))
            .map(version -> BundledFrameworks.text(partnership, version))
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        : Stream.empty();
  }

  private static Stream<Integer> downFrom(int newest) {
    return IntStream.iterate(newest, n -> n >= 1, n -> n - 1).boxed();
  }

  List<PolicyChanges.Changed> sentences() {
    if (sentences == null) {
      sentences =
          PolicyChanges.between(merged.policy().orElseThrow(), draft.policy().orElseThrow()).all();
    }
    return sentences;
  }

  ParsedDraft base() {
    return base;
  }

  ParsedDraft draft() {
    return draft;
  }

  Framework framework() {
    return draft.framework().orElseThrow();
  }

  EditablePolicy text() {
    return draft.text().orElseThrow();
  }

  /** Returns the base version after the draft's mergers, which are reported separately. */
  Framework oldFramework() {
    return merged.framework().orElseThrow();
  }

  EditablePolicy oldText() {
    return merged.text().orElseThrow();
  }
}

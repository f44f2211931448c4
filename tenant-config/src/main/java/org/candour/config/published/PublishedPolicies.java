package org.candour.config.published;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.casework.request.BundledUpdate;
import org.candour.casework.request.FirstVersion;
import org.candour.casework.request.PolicyTemplate;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.Catalogue;
import org.candour.config.CleanText;
import org.candour.config.FrameworkReader;
import org.candour.config.Posted;
import org.candour.config.ReadFramework;
import org.candour.config.TemplateCatalogue;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Likeness;
import org.candour.config.edit.Merge;
import org.candour.config.edit.Release;
import org.candour.config.form.OwnIds;
import org.candour.config.form.OwnNumbers;
import org.candour.config.mending.ExampleChanges;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.time.WorkingCalendar;

/**
 * Implements {@link PolicyTexts} for the application layer, using the YAML framework parser and the
 * bundled policies.
 */
@ApplicationScoped
public class PublishedPolicies implements PolicyTexts {
  private static final LocalDate ANY = LocalDate.EPOCH;

  private static final Pattern IN_FORCE = Pattern.compile("(?m)^in force from: .*$");

  @Override
  public Map<String, Octets> shipped() {
    Map<String, Octets> texts = new LinkedHashMap<>();
    Catalogue.partnerships().forEach(p -> texts.put(p.value(), Octets.of(Catalogue.text(p))));
    return texts;
  }

  @Override
  public Optional<Integer> outdatedBundledVersion(
      PartnershipId partnership, List<String> published) {
    return BundledUpdates.outdatedVersion(partnership, published);
  }

  @Override
  public BundledUpdate bundledUpdate(PartnershipId partnership, int since, PolicyText policy) {
    return BundledUpdates.apply(partnership, since, policy);
  }

  /** Earlier releases published a bundled text with another date and no other change. */
  private static Octets inForceFrom(Octets text, LocalDate day) {
    return Octets.utf8(IN_FORCE.matcher(text.utf8()).replaceFirst("in force from: " + day));
  }

  @Override
  public List<PolicyTemplate> templates() {
    return TemplateCatalogue.all();
  }

  @Override
  public Octets begun(String template, FirstVersion its) {
    return Octets.utf8(TemplateCatalogue.begun(template, its));
  }

  @Override
  public String begunExamples(String template, FirstVersion its) {
    return TemplateCatalogue.examples(template, its);
  }

  @Override
  public Octets ofSandbox(String text, PartnershipId sandbox, LocalDate day) {
    String its = new Edit.Put("partnership", sandbox.value()).on(text);
    return Octets.utf8(
        framework(Octets.utf8(its)).inForceFrom().isAfter(day)
            ? new Edit.Put("in force from", day.toString()).on(its)
            : its);
  }

  @Override
  public boolean same(String one, String other) {
    return Release.without(one).equals(Release.without(other));
  }

  @Override
  public List<Reason> defects(PartnershipId partnership, String text) {
    return DraftPolicies.defects(text, posted(partnership));
  }

  private static Posted posted(PartnershipId partnership) {
    return new Posted(Optional.of(partnership), Optional.empty());
  }

  @Override
  public Map<String, String> regions() {
    return BankHolidays.regions().stream()
        .collect(
            Collectors.toMap(
                id -> id, PublishedPolicies::regionName, (one, same) -> one, TreeMap::new));
  }

  /** Returns a region's display name, such as "England and Wales" for {@code england-and-wales}. */
  private static String regionName(String id) {
    return Stream.of(id.split("-", -1))
        .map(
            word ->
                word.equals("and")
                    ? word
                    : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
        .collect(Collectors.joining(" "));
  }

  @Override
  public Merged merge(String base, String newest, String mine) {
    if (mine.equals(newest)) {
      return new Merged(newest, List.of()); // Common for examples, which most changes do not touch.
    }
    Merge merge = Merge.of(base, newest, clean(mine));
    String text = merge.text();
    for (Merge.Clash clash : merge.clashes()) {
      text = clash.mineOn(text);
    }
    return new Merged(
        BundledUpdates.mergeMarker(base, mine, text),
        merge.clashes().stream().map(PublishedPolicies::clash).toList());
  }

  static Clash clash(Merge.Clash clash) {
    return new Clash(clash.path(), shown(clash.theirs()), shown(clash.mine()));
  }

  @Override
  public int nearest(List<String> texts, List<String> made) {
    return Likeness.nearest(texts, made);
  }

  @Override
  public PolicyText numbered(String base, String newest, PolicyText mine, List<String> published) {
    OwnIds ids = OwnIds.of(base, newest, mine.text());
    OwnNumbers numbers = OwnNumbers.of(base, newest, ids.policy(), published);
    return new PolicyText(
        numbers.policy(ids.policy()), numbers.examples(ids.examples(mine.examples())));
  }

  @Override
  public List<ChangedSentence> changed(String was, String is) {
    return DraftPolicies.between(was, is);
  }

  @Override
  public List<String> examplesChanged(String was, String is) {
    return ExampleChanges.between(was, is);
  }

  @Override
  public List<ChangedSentence> undone(String base, String text, String later) {
    return DraftPolicies.undone(base, text, later);
  }

  @Override
  public List<ChangedSentence> kept(String base, String text, String later) {
    return DraftPolicies.kept(base, text, later);
  }

  @Override
  public List<Reason> against(
      PartnershipId partnership, PolicyText policy, String before, LocalDate since) {
    return DraftPolicies.against(policy, before, posted(partnership), since);
  }

  @Override
  public String released(String text, int version, LocalDate from, String summary) {
    return DraftPolicies.released(text, version, from, summary);
  }

  @Override
  public String unsent(String text, String base) {
    return DraftPolicies.unsent(text, base);
  }

  /**
   * Applies only unambiguous repairs. An ambiguous text stays as typed, so its warnings persist
   * until the user fixes it. Lines wrapped by a mail client are always rejoined, since that is
   * tedious by hand.
   */
  private static String clean(String typed) {
    Defects asked = new Defects();
    return CleanText.of(Octets.utf8(typed).array(), asked)
        .filter(text -> asked.warnings().stream().allMatch(one -> one.kind() == Kind.BROKEN_LINES))
        .map(CleanText::text)
        .orElse(typed);
  }

  private static String shown(Optional<Object> part) {
    return part.map(PublishedPolicies::written).orElse("");
  }

  /** Formats a value with each key on its own line and lists in brackets. */
  private static String written(Object part) {
    return part instanceof Map<?, ?> keys
        ? keys.entrySet().stream()
            .map(one -> one.getKey() + ": " + written(one.getValue()))
            .collect(Collectors.joining("\n"))
        : part instanceof List<?> items
            ? items.stream()
                .map(PublishedPolicies::written)
                .collect(Collectors.joining(", ", "[", "]"))
            : part.toString();
  }

  @Override
  public String examples(Octets text) {
    return Catalogue.partnerships().stream()
        .flatMap(
            p ->
                IntStream.rangeClosed(1, Catalogue.newest(p))
                    .filter(
                        version ->
                            inForceFrom(Octets.of(Catalogue.text(p, version)), ANY)
                                .equals(inForceFrom(text, ANY)))
                    .mapToObj(version -> Catalogue.examplesText(p, version)))
        .findFirst()
        .orElse("");
  }

  @Override
  public Framework framework(Octets text) {
    ReadFramework reading = new FrameworkReader().read(text.array());
    return reading
        .framework()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    reading.defects().stream()
                        .map(Defect::words)
                        .collect(Collectors.joining("\n"))));
  }

  @Override
  public WorkingCalendar calendar(String region, StoredCalendar stored) {
    return BankHolidays.of(region, region, stored.version(), stored.closures());
  }
}

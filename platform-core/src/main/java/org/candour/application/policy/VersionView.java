package org.candour.application.policy;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.people.ProposedVersion;
import org.candour.proof.ByteString;

/**
 * A policy version, from its submission for approval onwards.
 *
 * @param from its actual or intended effective date
 * @param policy its text and examples; empty if it was returned
 * @param storedText its text exactly as it was stored and hashed, before any repair
 * @param basedOn the version it amends, which is in force until its effective date; 0 for the first
 * @param madeFrom the version that was due to precede it at submission, which may since have been
 *     withdrawn; 0 if none
 * @param proposed its submission and outcome; empty if it was bundled with the service
 * @param answers the entries that returned, approved or withdrew it, in order; a returned number is
 *     reused, so earlier entries may refer to a different text
 * @param names display names by person id
 * @param approves whether the viewer may approve it
 * @param withdraws whether the viewer may withdraw it
 * @param noted the notes recorded on approval or, until then, those that the viewer's approval
 *     would record
 * @param startPassed whether it awaits approval, but its start date no longer allows that
 */
public record VersionView(
    int version,
    Status status,
    LocalDate from,
    Optional<PolicyText> policy,
    Optional<ByteString> storedText,
    int basedOn,
    int madeFrom,
    Optional<ProposedVersion> proposed,
    List<JournalEntry> answers,
    Map<String, String> names,
    boolean approves,
    boolean withdraws,
    List<String> noted,
    boolean startPassed) {

  /** The status of a version. */
  public enum Status {
    WAITS("Awaiting approval"),
    RETURNED("Returned for changes"),
    SCHEDULED("Approved, not yet in force"),
    IN_FORCE("In force"),
    REPLACED("No longer in force"),
    WITHDRAWN("Withdrawn");

    private final String text;

    Status(String text) {
      this.text = text;
    }

    public String label() {
      return text;
    }
  }

  public VersionView {
    answers = List.copyOf(answers);
    names = Map.copyOf(names);
    noted = List.copyOf(noted);
  }

  public boolean isPending() {
    return proposed.filter(ProposedVersion::isPending).isPresent();
  }

  /** Whether the viewer may return it for changes. */
  public boolean canReturn(Caller viewer) {
    return isPending() && (viewer.canEditPolicy() || approves);
  }

  public boolean canStartDryRun(Caller viewer) {
    return viewer.canEditPolicy() || approves;
  }

  public boolean canSeeDryRun(Caller viewer) {
    return viewer.canReadDrafts() || approves;
  }

  public boolean canMigrateCases(Caller viewer) {
    return viewer.canEditPolicy() && status == Status.IN_FORCE;
  }

  /** Returns whether the version awaits approval or its effective date. */
  public boolean isAhead() {
    return status == Status.WAITS || status == Status.SCHEDULED;
  }

  /**
   * Returns the SHA-256 of the text in hex, which an approval must quote. Empty if there is no
   * text.
   */
  public String sha256() {
    return storedText.map(text -> text.sha256().hex()).orElse("");
  }

  /** Returns the authors and the submitter, who may not approve the version. */
  public Set<PersonId> writers() {
    return proposed
        .map(
            proposedVersion ->
                Stream.concat(
                        proposedVersion.sent().writers().stream(),
                        Stream.of(proposedVersion.entry().metadata().by().person()))
                    .collect(Collectors.toUnmodifiableSet()))
        .orElse(Set.of());
  }

  /** Returns everyone who wrote, submitted or approved the version. */
  public Set<PersonId> people() {
    return Stream.concat(
            writers().stream(),
            proposed.stream()
                .flatMap(proposedVersion -> proposedVersion.answer().stream())
                .map(answer -> answer.metadata().by().person()))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns a person's display name. */
  public String name(PersonId person) {
    return PersonNames.nameOf(names, person);
  }
}

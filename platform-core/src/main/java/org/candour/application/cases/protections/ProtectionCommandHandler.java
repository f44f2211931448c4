package org.candour.application.cases.protections;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.carriers.AllowedPhraseCarrier;
import org.candour.application.cases.carriers.DirectCopies;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext.OpenedCase;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.CaseProtections;
import org.candour.engine.protections.WithheldPhrase;

/** Records a decision about a protection, in its own case and in those of its copies. */
record ProtectionCommandHandler(CommandContext context, OpenedCase opened) {

  /** Returns what else happened, in sentences. */
  List<String> handle(ProtectionCommand command) {
    if (command instanceof ProtectionCommand.LiftProtection lift) {
      return lift(lift);
    }
    if (command instanceof ProtectionCommand.AllowPhrase allow) {
      return allow(allow);
    }
    new CaseCommandHandler(context)
        .append(opened, new ProtectionReviewed(command.protection(), Decision.KEEP, Map.of()));
    return List.of();
  }

  private List<String> lift(ProtectionCommand.LiftProtection command) {
    ProtectionKey key = command.protection();
    List<String> notes = new ArrayList<>();
    Set<String> lifted = new TreeSet<>();
    Set<String> kept = new TreeSet<>();
    Set<String> closed = new HashSet<>();
    // A refusal here rolls back the copies too. They go first, so that no one is asked to check
    // them.
    boolean inForce = protectionsIn(opened).find(key).isPresent();
    for (DirectCopies.Copy copy : inForce ? copiesOf(key) : List.<DirectCopies.Copy>of()) {
      String reference = copy.row().reference();
      Optional<OpenedCase> theirs = context.request().open(reference);
      if (theirs.isEmpty()) {
        closed.add(reference);
      } else if (command.copies().contains(reference) && theirs.get().undeclared().isEmpty()) {
        lift(theirs.get(), copy.protection().key(), command.reason());
        lifted.add(reference);
      } else {
        kept.add(reference);
      }
    }
    lift(context.openCase(opened.row().reference()), key, command.reason());

    lifted.forEach(reference -> notes.add("The copy in " + reference + " was lifted too."));
    for (String reference : kept) {
      notes.add(
          "The copy in "
              + reference
              + " stays in force."
              + (command.copies().contains(reference)
                  ? " Make your declarations in that case, and lift it there."
                  : ""));
    }
    if (!closed.isEmpty()) {
      notes.add(
          "A copy stays in force in "
              + (closed.size() == 1 ? "a case" : closed.size() + " cases")
              + " that you cannot open.");
    }
    if (!command.copies().stream()
        .allMatch(reference -> lifted.contains(reference) || kept.contains(reference))) {
      notes.add("Nothing was changed in a selected case that has no copy that you can lift.");
    }
    if ((key.type() == ProtectionKey.Type.DO_NOT_CONTACT
            || key.type() == ProtectionKey.Type.SAFETY_WARNING)
        && protectionsNow().find(ProtectionKey.address(key.id())).isPresent()) {
      notes.add("Their address stays hidden until you lift that protection too.");
    }
    return notes;
  }

  private void lift(OpenedCase in, ProtectionKey key, String reason) {
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new ProtectionReviewed(
            key, Decision.LIFT, Map.of(ProtectionReviewed.REASON, text(reason))));
    protectionsIn(in).find(key).ifPresent(protection -> events.addAll(protection.lifting()));
    new CaseCommandHandler(context).append(in, events);
  }

  private List<String> allow(ProtectionCommand.AllowPhrase command) {
    ProtectionKey key = command.protection();
    new CaseCommandHandler(context)
        .append(
            opened,
            new ProtectionReviewed(
                key,
                Decision.ALLOW,
                Map.of(
                    ProtectionReviewed.PHRASE,
                    text(command.phrase()),
                    ProtectionReviewed.REASON,
                    text(command.reason()))));
    List<String> notes = new ArrayList<>();
    CaseProtections protections = protectionsNow();
    if (protections.all().stream()
        .anyMatch(other -> withheld(protections, other, command.phrase()).isPresent())) {
      notes.add("Another protection in this case still withholds these words.");
    }
    AllowedPhraseCarrier carrier = new AllowedPhraseCarrier(ReferralSource.of(context.request()));
    copiesOf(key).stream().map(copy -> copy.row().id()).distinct().forEach(carrier::follow);
    if (copiesOf(key).stream()
        .anyMatch(
            copy ->
                withheld(copy.protections(), copy.protection(), command.phrase()).isPresent())) {
      notes.add("Another case still withholds these words, because its copy has a second source.");
    }
    return notes;
  }

  private static Optional<WithheldPhrase> withheld(
      CaseProtections in, CaseProtection protection, String words) {
    return in.phrasesOf(protection).stream()
        .filter(phrase -> !phrase.allowed() && phrase.matches(words))
        .findFirst();
  }

  private List<DirectCopies.Copy> copiesOf(ProtectionKey key) {
    return new DirectCopies(context.request()).from(opened.row().id()).apply(key);
  }

  private CaseProtections protectionsNow() {
    return protectionsIn(context.openCase(opened.row().reference()));
  }

  private static CaseProtections protectionsIn(OpenedCase in) {
    return CaseProtections.in(in.caseFile().journal());
  }

  private static Value text(String typed) {
    return new Value.Text(TextInput.strip(typed.replace("\r\n", "\n")));
  }
}

package org.candour.engine.files;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.journal.AttachedFile;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.Happening.MeetingFileAttached;
import org.candour.pathway.Owner;
import org.candour.pathway.Paper;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Validates attaching a file. Any user who may record facts can attach to the case, and a step's
 * owner can attach to the step. The business unit can attach anywhere, because it receives files
 * sent by other routes.
 */
public record FileJudge(Authority authority, PersonId person, Judgement judgement) {

  /**
   * Validates an attachment in a case's journal.
   *
   * @param stranger supplies the refusal if the caller may record nothing in the case
   */
  public void judge(
      FileAttached it,
      Assessment now,
      Framework framework,
      List<Entry> journal,
      Supplier<Optional<Reason>> stranger) {
    if (it.review().isPresent() || it.step().isPresent()) {
      onStep(it, now, framework, stranger);
    } else {
      judgement.against(stranger.get());
      it.agency().ifPresent(agency -> judgement.against(notByAgency()));
    }
    version(it, it.file(), journal);
  }

  /**
   * Validates an attachment in a body's journal. The caller's authority over its meetings has
   * already been checked.
   */
  public void judge(MeetingFileAttached it, List<Entry> journal) {
    version(it, it.file(), journal);
  }

  private void onStep(
      FileAttached it, Assessment now, Framework framework, Supplier<Optional<Reason>> stranger) {
    Optional<ReviewStanding> review = it.review().flatMap(now::review);
    String id = it.step().orElse("");
    if (review.isEmpty()) {
      judgement.against(
          Reason.integrity("review", "This case has no such review.")
              .toMend("Choose one of the reviews of this case."));
    } else if (id.equals(Paper.REFERRAL)) {
      judgement.against(stranger.get());
    } else if (now.plan().action(id, review.get().review()).isPresent()) {
      onAction(it, now.plan().action(id, review.get().review()).get(), framework);
    } else {
      Optional<Step> step = review.get().type().step(id);
      if (step.isEmpty()) {
        judgement.against(
            Reason.integrity("step", "This review has no such step.")
                .toMend("Choose one of the steps of “" + review.get().type().name() + "”."));
      } else {
        mayAttach(it, step.get(), now, framework);
      }
    }
  }

  /** Evidence for an action comes from the agency that owns it. */
  private void onAction(FileAttached it, ActionStanding action, Framework framework) {
    it.agency().ifPresent(agency -> judgement.against(notByAgency()));
    if (!authority.runs(person) && !authority.speaksFor(person, action.agency())) {
      judgement.against(
          Reason.authority(
                  "Files on this action are attached by "
                      + framework.register().agencyName(action.agency())
                      + " or by the business unit.")
              .toMend("Ask one of them to attach it, or attach it to the case as a whole."));
    }
  }

  private void mayAttach(FileAttached it, Step step, Assessment now, Framework framework) {
    Owner owner = step.owner();
    if (owner instanceof Owner.ByAgency) {
      String agency = it.agency().orElse("");
      if (!framework.agencies().containsKey(agency)) {
        judgement.against(Reason.input("agency", "Say which agency the file is from."));
        return;
      }
      owner = new Owner.OfAgency(agency, framework.register().agencyName(agency));
    } else if (it.agency().isPresent()) {
      judgement.against(notByAgency());
    }
    boolean may =
        authority.runs(person)
            || owner.isHeldBy(person, authority.day(), authority.seats(framework, now.facts()));
    if (!may) {
      judgement.against(
          Reason.authority(
                  "Files on “"
                      + step.name()
                      + "” are attached by "
                      + owner.said()
                      + " or by the business unit.")
              .toMend("Ask one of them to attach it, or attach it to the case as a whole."));
    }
  }

  private static Reason notByAgency() {
    return Reason.input("agency", "This is not answered agency by agency.")
        .toMend("Leave the agency out.");
  }

  /** A new version must replace a current file attached to the same target. */
  private void version(Happening it, AttachedFile file, List<Entry> journal) {
    if (file.replaces().isEmpty()) {
      return;
    }
    Optional<KnownEntry> before =
        KnownEntry.upTo(java.time.Instant.MAX, journal).stream()
            .filter(known -> known.place() == file.replaces().get())
            .filter(known -> known.stands() && where(known.what()).equals(where(it)))
            .findFirst();
    if (before.isEmpty()) {
      judgement.against(
          Reason.integrity("replaces", "There is no such file here to be replaced.")
              .toMend("Choose one of the files here, or attach this one beside them."));
    }
  }

  /** Returns the attachment's target, or an empty list if the event attaches nothing. */
  private static List<Object> where(Happening what) {
    if (what instanceof FileAttached it) {
      return List.of(it.review(), it.step(), it.agency());
    }
    return what instanceof MeetingFileAttached it ? List.of(it.meeting()) : List.of();
  }
}

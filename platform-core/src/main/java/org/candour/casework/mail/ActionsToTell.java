package org.candour.casework.mail;

import java.util.Comparator;
import java.util.List;
import org.candour.casework.request.Change;
import org.candour.engine.Engine;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.involved.ActionOwners;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Authority;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionAnswered;
import org.candour.journal.Happening.ActionChanged;
import org.candour.journal.Happening.ActionsReminded;
import org.candour.journal.OnAction;
import org.candour.tenancy.PersonId;

/** Notifies an action's owner that it has been assigned to them or reopened. */
public record ActionsToTell(Change change, String caseId, CaseFile caseFile, Assessment after) {
  private static final String ABOUT = "action/";

  /** Returns the key that identifies an action in the outbox. */
  public static String about(String action) {
    return ABOUT + action;
  }

  static boolean isAction(String about) {
    return about.startsWith(ABOUT);
  }

  /** Extracts the action id from an outbox key. */
  static String action(String about) {
    return about.substring(ABOUT.length());
  }

  /** Extracts the action number from an outbox key. */
  static String number(String about) {
    return about.substring(about.lastIndexOf('-') + 1);
  }

  void tell(List<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.what() instanceof ActionsReminded it) {
        it.actions().forEach(id -> tell(id, MailKind.REMINDED, entry.place()));
      } else if (makesItTheirs(entry.what())) {
        tell(((OnAction) entry.what()).action(), MailKind.YOURS, entry.place());
      }
    }
  }

  private static boolean makesItTheirs(Happening what) {
    return what instanceof ActionAgreed
        || what instanceof ActionChanged
        || (what instanceof ActionAnswered it && !it.accepted());
  }

  private void tell(String id, MailKind kind, long place) {
    after
        .plan()
        .action(id)
        .filter(its -> its.state().isOpen())
        .ifPresent(its -> tell(its, kind, place));
  }

  private void tell(ActionStanding action, MailKind kind, long place) {
    Telling telling = Telling.of(change.request());
    ActionOwners owners =
        ActionOwners.of(
            caseFile, Authority.at(after.about(), caseFile.frameworks(), caseFile.appointments()));
    List<PersonId> theirs =
        telling.reached().stream()
            .filter(person -> !person.equals(change.person()))
            .filter(
                person -> {
                  boolean opens = Engine.opens(caseFile, after, person).open();
                  return owners.isFor(person, action, opens)
                      || (opens
                          && telling.isFor(
                              person,
                              its ->
                                  owners.isFor(
                                      its, action, Engine.opens(caseFile, after, its).open())));
                })
            .sorted(Comparator.comparing(PersonId::value))
            .toList();
    telling.tell(theirs, kind, caseId, about(action.action()), Long.toString(place));
  }
}

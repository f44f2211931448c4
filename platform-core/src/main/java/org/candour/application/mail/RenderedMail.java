package org.candour.application.mail;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/**
 * A rendered email. It contains references, step names from the policy and dates, but no text
 * entered in a case.
 *
 * @param id the message id, which is the same on every retry
 * @param from the name of the partnership
 * @param parts the content, grouped by kind
 * @param door for a new user, the path of the invitation link, to which every link in the email
 *     then points
 */
public record RenderedMail(
    PartnershipId partnership,
    String id,
    PersonId person,
    String name,
    String address,
    String from,
    String subject,
    List<Part> parts,
    Optional<Invitation> invitation,
    Optional<String> door) {
  /** Creates an email to an existing user. */
  public RenderedMail(
      PartnershipId partnership,
      String id,
      PersonId person,
      String name,
      String address,
      String from,
      String subject,
      List<Part> parts,
      Optional<Invitation> invitation) {
    this(
        partnership, id, person, name, address, from, subject, parts, invitation, Optional.empty());
  }

  public RenderedMail {
    parts = List.copyOf(parts);
  }

  /**
   * The items of one kind.
   *
   * @param own the policy's extra text; empty if there is none
   */
  public record Part(String heading, String own, List<Line> lines) {
    public Part {
      lines = List.copyOf(lines);
    }
  }

  /**
   * One item in an email.
   *
   * @param more a sentence or two giving the case and due date
   * @param where the path segments of its page, relative to the partnership's URL
   */
  public record Line(String what, String more, List<String> where) {
    public Line {
      where = List.copyOf(where);
    }
  }

  /**
   * A meeting as a calendar event.
   *
   * @param uid the identifier, which is stable across changes
   * @param number the revision number, incremented on each change
   * @param moved whether the meeting was rescheduled
   * @param link the URL for joining online; empty if there is none
   */
  public record Invitation(
      String uid,
      String body,
      int number,
      boolean calledOff,
      EventTime startsAt,
      MeetingMode mode,
      String what,
      boolean moved,
      String link) {}
}

package org.candour.application.common.store;

import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** People and their appointments, a projection of the partnership's journal. */
public interface AppointmentRepository {
  /** Inserts a person or updates their details. */
  void upsertPerson(PartnershipId partnership, PersonRow person);

  /** Returns all the partnership's people, by id. */
  List<PersonRow> people(PartnershipId partnership);

  void appoint(PartnershipId partnership, AppointmentRow appointment);

  /** Returns all appointments by id, including ended ones but not withdrawn ones. */
  List<AppointmentRow> all(PartnershipId partnership);

  List<AppointmentRow> of(PartnershipId partnership, PersonId person);

  /**
   * Updates the end or withdrawal of an appointment; its role, holder and start date never change.
   * Returns false if it does not exist.
   */
  boolean change(PartnershipId partnership, AppointmentRow appointment);

  /** Returns the current account of each person who has moved to a new one. */
  Map<PersonId, PersonId> accounts(PartnershipId partnership);

  /** Returns the ids of the partnerships that gave this id a role, or moved a person to it. */
  List<PartnershipId> partnershipsOf(PersonId account);

  /** Returns the ids of the partnerships in which a person or invitee has this email address. */
  List<PartnershipId> partnershipsWithAddress(String address);
}

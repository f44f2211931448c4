package org.candour.persistence;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.AppointmentRepository;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.PersonRow;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.JpaAppointment;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.persistence.sql.Sql;

record JpaAppointmentRepository(JpaRowAccess rows, Sql sql) implements AppointmentRepository {

  @Override
  public void upsertPerson(PartnershipId partnership, PersonRow person) {
    sql.update(
        "insert into person (partnership, person, name, address, telephone, covered_by,"
            + " covered_from, covered_until, account) values (?, ?, ?, ?, ?, ?, ?, ?, ?) on duplicate key"
            + " update name = values(name), address = values(address), telephone ="
            + " values(telephone), covered_by = values(covered_by), covered_from ="
            + " values(covered_from), covered_until = values(covered_until),"
            + " account = values(account)",
        partnership,
        person.person(),
        person.name(),
        person.address(),
        person.telephone(),
        person.away().flatMap(AwayPeriod::by).map(PersonId::value),
        person.away().map(AwayPeriod::from),
        person.away().map(AwayPeriod::until),
        person.account());
  }

  @Override
  public List<PersonRow> people(PartnershipId partnership) {
    return sql.query(
        "select person, name, address, telephone, covered_by, covered_from, covered_until,"
            + " account from person where partnership = ? order by person",
        JpaAppointmentRepository::person,
        List.of(partnership));
  }

  private static PersonRow person(ResultSet row) throws SQLException {
    return new PersonRow(
        new PersonId(row.getString(1)),
        row.getString(2),
        Optional.ofNullable(row.getString(3)),
        Optional.ofNullable(row.getString(4)),
        row.getObject(6, LocalDate.class) == null
            ? Optional.empty()
            : Optional.of(
                new AwayPeriod(
                    Optional.ofNullable(row.getString(5)).map(PersonId::new),
                    row.getObject(6, LocalDate.class),
                    row.getObject(7, LocalDate.class))),
        PersonId.of(row.getString(8)));
  }

  @Override
  public void appoint(PartnershipId partnership, AppointmentRow appointment) {
    rows.insert(new JpaAppointment(partnership, appointment));
  }

  @Override
  public List<AppointmentRow> all(PartnershipId partnership) {
    return findByNamedQuery("appointments", Parameters.in(partnership));
  }

  @Override
  public List<AppointmentRow> of(PartnershipId partnership, PersonId person) {
    return findByNamedQuery(
        "appointments.person", Parameters.in(partnership).and("person", person));
  }

  private List<AppointmentRow> findByNamedQuery(String query, Parameters named) {
    return rows.list(query, JpaAppointment.class, named, JpaAppointment::row);
  }

  @Override
  public boolean change(PartnershipId partnership, AppointmentRow appointment) {
    return sql.changes(
        "update appointment set valid_until = ?, left_at = ?, withdrawn = ?"
            + " where partnership = ? and id = ?",
        appointment.until(),
        appointment.left().map(SqlTimestamps::forStorage),
        appointment.withdrawn(),
        partnership,
        appointment.id());
  }

  @Override
  public Map<PersonId, PersonId> accounts(PartnershipId partnership) {
    return sql.queryMap(
        "select person, account from person where partnership = ? and account is not null",
        row -> Map.entry(new PersonId(row.getString(1)), new PersonId(row.getString(2))),
        List.of(partnership));
  }

  @Override
  public List<PartnershipId> partnershipsOf(PersonId account) {
    // Sorting here saves the database a temporary table on every home page.
    return sql
        .strings(
            "select partnership from appointment where person = ? and withdrawn = false"
                + " union all select partnership from person where account = ?",
            List.of(account, account))
        .stream()
        .distinct()
        .sorted()
        .map(PartnershipId::new)
        .toList();
  }

  @Override
  public List<PartnershipId> partnershipsWithAddress(String address) {
    return sql.query(
        "select distinct partnership from person where address = ? order by partnership",
        row -> new PartnershipId(row.getString(1)),
        List.of(address));
  }
}

package org.candour.casework.request;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.body.appointment.Appointments;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.changes.WebhookRow;
import org.candour.framework.FrameworkHistory;
import org.candour.tenancy.PersonId;
import org.candour.time.WorkingCalendar;

/**
 * The data shared by all cases of a partnership.
 *
 * @param newest the version of each part when it was read
 * @param region the region whose bank holidays apply on the day it was read for
 * @param names the names of everyone known to the partnership, by person id
 * @param reached the people who have a work email address
 * @param reaches the contact details of those with a telephone number or cover
 * @param callbacks the registered webhooks
 */
record ReferenceData(
    Store.Partnerships.Newest newest,
    FrameworkHistory history,
    String region,
    WorkingCalendar calendar,
    Appointments appointments,
    Map<String, String> names,
    Set<PersonId> reached,
    Map<PersonId, PersonRow> reaches,
    List<WebhookRow> callbacks) {}

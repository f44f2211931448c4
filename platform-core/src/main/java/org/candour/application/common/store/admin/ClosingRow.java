package org.candour.application.common.store.admin;

import java.time.Instant;
import org.candour.domain.tenancy.PersonId;

/**
 * Records that a partnership was closed or reopened.
 *
 * @param number the sequence number of this change, from 1 and without gaps
 */
public record ClosingRow(int number, boolean closed, Instant at, PersonId by) {}

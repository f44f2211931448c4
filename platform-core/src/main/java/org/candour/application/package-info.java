/**
 * The application layer: the single write path, its queries and the interfaces they need (store,
 * clock, files). May depend on the engine, the domain, wording, the audit trail, CDI and Jackson,
 * but never on JPA, SQL or the web layer.
 */
@NullMarked
package org.candour.application;

import org.jspecify.annotations.NullMarked;

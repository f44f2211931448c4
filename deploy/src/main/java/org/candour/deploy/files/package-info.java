/**
 * File storage configuration and the background jobs for attachments and packs, running inside the
 * application server. May depend on application services and file stores.
 */
@NullMarked
package org.candour.deploy.files;

import org.jspecify.annotations.NullMarked;

/**
 * Searching what a user may read: the parts shared by case search and subject access.
 *
 * <p>There is no word index, because it would be a second copy of everything for erasure to reach.
 * A file's text is encrypted with the file's key and decrypted for each search, so the time grows
 * with the total size of a partnership's texts. Searches are POST requests, to keep names out of
 * URLs.
 */
@NullMarked
package org.candour.application.work.search;

import org.jspecify.annotations.NullMarked;
